package io.kvorum.storage.mapdb.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mapdb.Serializer;

final class BatchNodesTest {
    private final List<Object> written = new ArrayList<>();
    private final BatchNodes nodes = new BatchNodes(new BatchNodes.Writer() {
        @Override
        public <R> void write(long recid, R record, Serializer<R> serializer) {
            written.add(record);
        }
    });

    @Test
    void onlyConsecutiveUpdatesOfOneNodeAreMerged() {
        nodes.update(1, "leaf", Serializer.STRING);
        nodes.update(1, "split leaf", Serializer.STRING);
        nodes.update(2, "parent", Serializer.STRING);
        nodes.update(1, "leaf again", Serializer.STRING);
        assertThat(written).containsExactly("split leaf", "parent");

        nodes.flush();
        nodes.flush();

        assertThat(written).containsExactly("split leaf", "parent", "leaf again");
    }

    @Test
    void aHeldUpdateAndTheNodesInUseSurviveManyOthers() {
        nodes.remember(1, "root");
        nodes.update(2, "leaf", Serializer.STRING);

        for (long recid = 3; recid < 100; recid++) {
            nodes.remember(recid, "other");
            assertThat(nodes.get(1)).isEqualTo("root");
        }

        assertThat(nodes.get(2)).isEqualTo("leaf");
        assertThat(nodes.get(3)).isNull();
        nodes.clear();
        assertThat(nodes.get(1)).isNull();
        assertThat(nodes.get(2)).isNull();
    }
}

package io.kvorum.engine;

import static io.kvorum.engine.UsersTest.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.schema.EngineRows;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Whether a compaction is answered before or after its rows are removed. */
class PhysicalCompactionTest {
    private static final int REVISIONS = 1_000;

    private final EngineWorld world = EngineWorld.of(1);
    private final KeyCalls keys = new KeyCalls(world, 1);

    @Test
    void r104_onlyWhoAsksForTheRemovalWaitsForIt() {
        for (int i = 0; i < REVISIONS; i++) {
            keys.put("a", "");
        }
        keys.compact(501);
        assertThat(rows()).as("removal goes on in the background").isGreaterThan(REVISIONS - 300);

        refused(() -> compactPhysically(501), ErrorCode.COMPACTED);
        assertThat(rows()).as("who comes second has waited as well").isEqualTo(501);

        compactPhysically(901);
        assertThat(rows()).isEqualTo(101);

        keys.compact(1_001);
        world.run(Duration.ofSeconds(1));
        assertThat(rows()).isEqualTo(1);
    }

    private void compactPhysically(long revision) {
        world.call(
                keys.kv()::compact,
                CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(true)
                        .build());
    }

    private int rows() {
        int count = 0;
        try (RowCursor rows = world.node(1).storage().scan(EngineRows.KEYS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (rows.next()) {
                count++;
            }
        }
        return count;
    }
}

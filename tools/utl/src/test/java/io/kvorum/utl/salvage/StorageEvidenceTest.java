package io.kvorum.utl.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.state.schema.EngineRows;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StorageEvidenceTest {
    private static final long NEWEST = 20;

    @ParameterizedTest
    @CsvSource({"7, 0, 7", "7, 1, 8", "20, 0, 20", "20, 1, 20"})
    void aTransactionThatLostItsFirstChangesIsNotWhole(long revision, long change, long firstWhole) {
        Bytes next = Bytes.wrap(ByteBuffer.allocate(17)
                .putLong(revision)
                .put((byte) '_')
                .putLong(change)
                .array());
        List<Hole> holes = List.of(new Hole(EngineRows.KEYS, null, next));
        try (StorageEvidence storage =
                new StorageEvidence(null, "", holes, 1, NEWEST, null, Membership.EMPTY, Set.of(), false)) {
            assertThat(storage.firstRevisionAfterHoles()).isEqualTo(firstWhole);
        }
    }
}

package io.kvorum.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Membership;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplicaLogTest {
    private static final int ENTRY_BYTES = 256 << 10;
    private static final int LAST = 100;

    /** Four entries are spare, and the cache holds forty. */
    @ParameterizedTest
    @CsvSource({"100, 101, 97", "100, 80, 80", "100, 10, 61", "50, 101, 47"})
    void onlyEntriesThatAFollowerNeedsFillTheCache(int delivered, long neededFrom, long firstInMemory) {
        ReplicaLog log =
                new ReplicaLog(new RecoveredState(HardState.NONE, new TermRuns(0, 0), List.of(), 0, Membership.EMPTY));
        Bytes payload = Bytes.wrap(new byte[ENTRY_BYTES - LogEntry.OVERHEAD_BYTES]);
        for (int index = 1; index <= LAST; index++) {
            log.append(new LogEntry(index, 1, LogEntry.Kind.COMMAND, payload));
        }
        log.onStored(log.pipeline().begin(HardState.NONE, LAST));
        log.commitTo(LAST);
        log.takeCommitted(delivered, Long.MAX_VALUE, Long.MAX_VALUE);

        log.evict(40L * ENTRY_BYTES, neededFrom);

        assertThat(log.inMemory(firstInMemory)).isTrue();
        assertThat(log.inMemory(firstInMemory - 1)).isFalse();
    }
}

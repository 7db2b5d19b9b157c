package io.kvorum.state;

import io.kvorum.api.answer.Header;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.state.auth.IssuedTokens;
import io.kvorum.state.lease.LeaseObserver;
import io.kvorum.state.lease.LeaseTable;
import io.kvorum.state.mvcc.CheckpointFiles;
import io.kvorum.state.part.ReplicatedPart;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a program lends the state that it keeps.
 *
 * @param metrics where the state counts
 * @param header of answers: the program's cluster, member and term; its revision is replaced
 * @param rowCacheBytes room for cached rows; 0 for none
 * @param leases empty, with whoever hears of them
 * @param tokens hear of logins
 * @param further parts beside the state's own
 * @param checkpoint of the key index, if the program keeps one
 */
public record StateContext(
        Metrics metrics,
        Supplier<Header> header,
        long rowCacheBytes,
        LeaseTable<?> leases,
        IssuedTokens tokens,
        List<ReplicatedPart> further,
        Optional<CheckpointFiles> checkpoint) {
    private static final long ROW_CACHE_BYTES = 16 << 20;

    /** For a program that has no member around the state, and answers nobody. */
    public static StateContext alone() {
        Metrics metrics = new NoMetrics();
        return new StateContext(
                metrics,
                () -> Header.EMPTY,
                ROW_CACHE_BYTES,
                new LeaseTable<>(metrics, LeaseObserver.NONE),
                IssuedTokens.NONE,
                List.of(),
                Optional.empty());
    }
}

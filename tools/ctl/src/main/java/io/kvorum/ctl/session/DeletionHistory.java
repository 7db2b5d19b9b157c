package io.kvorum.ctl.session;

import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.CompactedException;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.ctl.server.Server;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Searches a cluster's history for the deletions under a prefix.
 *
 * @param timeout in nanoseconds, of the reads that check that the cluster is still up
 * @param silenceMax how long to wait for a response of the watch; old releases of etcd may never report its progress
 */
public record DeletionHistory(Server server, KeyPrefix prefix, long timeout, Duration silenceMax) {
    /** A member ignores a progress request while the watch is catching up, so the request is repeated. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(250);

    /**
     * The result of a search.
     *
     * @param compactRevision deletions up to this revision were not searched; 0 if the history is complete
     * @param reachedEnd false if the server fell silent, so that the latest deletions may be missing
     */
    public record Result<T>(T found, long compactRevision, boolean reachedEnd) {}

    /** Folds the deletions up to a revision, in revision order. After a compaction, it starts again from {@code none}. */
    public <T> Result<T> search(long end, T none, BiFunction<T, KeyValue, T> plus) {
        long compacted = 0;
        while (compacted < end) {
            try {
                return searchAfter(compacted, end, none, plus);
            } catch (CompactedException gone) {
                compacted = gone.revision();
            } catch (EtcdException failure) {
                throw server.failure(failure);
            }
        }
        return new Result<>(none, compacted, true);
    }

    private <T> Result<T> searchAfter(long compacted, long end, T none, BiFunction<T, KeyValue, T> plus) {
        T found = none;
        try (Watcher watcher = server.client()
                .watch(prefix.watch()
                        .setStartRevision(compacted + 1)
                        .addFilters(FilterType.NOPUT)
                        .setFragment(true)
                        .build())) {
            for (Optional<WatchResponse> next = next(watcher); next.isPresent(); next = next(watcher)) {
                WatchResponse response = next.get();
                if (response.getEventsCount() == 0 && response.getHeader().getRevision() >= end) {
                    return new Result<>(found, compacted, true);
                }
                for (Event event : response.getEventsList()) {
                    if (event.getKv().getModRevision() > end) {
                        return new Result<>(found, compacted, true);
                    }
                    found = plus.apply(found, event.getKv());
                }
            }
        }
        return new Result<>(found, compacted, false);
    }

    private Optional<WatchResponse> next(Watcher watcher) {
        Optional<WatchResponse> next = watcher.next(PROGRESS_INTERVAL);
        for (Duration left = silenceMax; next.isEmpty() && !left.isNegative(); left = left.minus(PROGRESS_INTERVAL)) {
            // Fails if the cluster is down, whereas the watch would wait.
            server.call(
                    "etcdserverpb.KV/Range",
                    prefix.range().setCountOnly(true).build(),
                    RangeResponse.parser(),
                    timeout);
            watcher.requestProgress();
            next = watcher.next(PROGRESS_INTERVAL);
        }
        return next;
    }
}

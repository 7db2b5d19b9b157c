package io.kvorum.engine.watch;

import io.kvorum.engine.hold.HistoryHold;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.state.mvcc.History;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the removal of compacted rows until the watchers that were in sync have read them, or must yield. It decides on the watch
 * lane after the compaction has been published, so every watcher that is created later sees the compaction.
 */
final class RemovalGate {
    private static final Logger LOG = LoggerFactory.getLogger(RemovalGate.class);

    /** A client that takes no response for this long has stopped reading. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(10);

    /** The same while a request waits for the removal; etcdctl's timeout is five seconds. */
    private static final Duration AWAITED_IDLE_MAX = Duration.ofSeconds(2);

    /** A client that reads more slowly than others write would otherwise let the history grow without limit. */
    private static final Duration DELAY_MAX = Duration.ofMinutes(5);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

    private record Removal(
            long revision, BooleanSupplier awaited, HistoryHold hold, long since, CompletableFuture<Void> allowed) {}

    private final NodeRuntime runtime;
    private final Lane lane;
    private final Signal news;
    private final History history;
    private final LiveFanOut live;
    private final Collection<WatchSession> sessions;

    /** The removal that the lane's next turn checks. */
    private final AtomicReference<Removal> due = new AtomicReference<>();

    /** @param news wakes the watch lane, whose turn calls {@link #work} */
    RemovalGate(
            NodeRuntime runtime,
            Lane lane,
            Signal news,
            History history,
            LiveFanOut live,
            Collection<WatchSession> sessions) {
        this.runtime = runtime;
        this.lane = lane;
        this.news = news;
        this.history = history;
        this.live = live;
        this.sessions = sessions;
    }

    /** See {@link WatchHub#beforeRemoval}. */
    CompletableFuture<Void> await(long revision, BooleanSupplier awaited, HistoryHold hold) {
        Removal removal =
                new Removal(revision, awaited, hold, runtime.clock().nanoseconds(), new CompletableFuture<>());
        checkSoon(removal);
        return removal.allowed();
    }

    private void checkSoon(Removal removal) {
        due.set(removal);
        news.raise();
    }

    /** Watch lane. */
    void work() {
        if (due.get() == null) {
            return;
        }
        Removal removal = due.getAndSet(null);
        long now = runtime.clock().nanoseconds();
        int readers = readers(removal, now);
        boolean fanOutIsBehind = live.size() > 0 && live.delivered() < removal.revision();
        boolean expired = now - removal.since() >= DELAY_MAX.toNanos();
        if (!expired
                && (fanOutIsBehind
                        || (readers > 0
                                && removal.hold().extend(removal.awaited().getAsBoolean())))) {
            runtime.schedule(lane, CHECK_INTERVAL, () -> checkSoon(removal));
            return;
        }
        if (expired && readers > 0) {
            LOG.warn(
                    "removing the history before revision {}: {} watch streams have not caught up with it in {} minutes, and their"
                            + " slow watchers will be cancelled",
                    removal.revision(),
                    readers,
                    DELAY_MAX.toMinutes());
        }
        removal.allowed().complete(null);
    }

    /** Counts the streams that are being read, and have a watcher that the removal would cancel or deprive of a previous value. */
    private int readers(Removal removal, long now) {
        Duration idleMax = removal.awaited().getAsBoolean() ? AWAITED_IDLE_MAX : IDLE_MAX;
        long oldest = history.retained().compactRevision();
        int count = 0;
        for (WatchSession session : sessions) {
            if (session.watchers().stream().anyMatch(watcher -> needs(watcher, oldest, removal.revision()))
                    && session.outbox().idleNanoseconds(now) < idleMax.toNanos()) {
                count++;
            }
        }
        return count;
    }

    private static boolean needs(Watcher watcher, long oldest, long revision) {
        return watcher.state == Watcher.State.LAGGING
                && watcher.wasSynced
                && watcher.next >= oldest
                && watcher.next <= revision;
    }
}

package io.kvorum.engine;

import io.kvorum.engine.component.Component;
import io.kvorum.engine.divergence.Divergence;
import io.kvorum.engine.watch.WatchHub;
import io.kvorum.engine.watch.delivery.WatchLimits;
import io.kvorum.spi.share.Pool;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Gives the watch hub the applied changes and the conditions that decide whether this member may serve watches. */
final class WatchFeed implements Component {
    private final Core core;
    private final WatchHub hub;
    private long revision;

    WatchFeed(Core core) {
        this.core = core;
        this.revision = core.state.keys().publishedRevision();
        this.hub = new WatchHub(
                core.runtime,
                core.state.keys(),
                core::header,
                new UserWatchGuard(core.callers, core.state.users()),
                WatchLimits.of(
                                core.config.limits().requestBytesMax(),
                                core.config.timing().watchProgressInterval())
                        .within(core.runtime.clientMemory().bytesMax()));
        core.pools.add(Pool.WATCHERS, hub.watcherShares());
    }

    WatchHub hub() {
        return hub;
    }

    /** Checks for expired identities once per election timeout. */
    void checkAccessPeriodically() {
        core.runtime.scheduleTick(core.applyLane, core.config.timing().electionTimeout(), () -> {
            hub.checkAccess();
            checkAccessPeriodically();
        });
    }

    @Override
    public void onApplied(List<RevisionChanges> changes) {
        if (!changes.isEmpty()) {
            hub.publish(changes);
        }
        long expected = revision + changes.size();
        revision = core.state.keys().publishedRevision();
        if (revision > expected) {
            hub.onReset(); // An era skips revisions without any change.
        }
        hub.checkAccess();
        hub.corruption(core.progress.refusesData());
    }

    @Override
    public void onDivergence(Divergence divergence) {
        hub.corruption(core.progress.refusesData());
    }

    @Override
    public CompletableFuture<?> beforeRemoval(long revision, BooleanSupplier awaited) {
        return hub.beforeRemoval(revision, awaited, core.holds.onHistory());
    }

    @Override
    public void onReset() {
        onApplied(List.of());
        hub.onReset();
    }

    @Override
    public void close() {
        hub.shutdown();
    }
}

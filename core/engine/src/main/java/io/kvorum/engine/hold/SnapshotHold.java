package io.kvorum.engine.hold;

import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.hold.Holds.Holder;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The old rows that one storage snapshot keeps. The storage reports only the sum for all snapshots, so each is charged with the increases
 * of that sum since it was taken, but never with more than the sum. The oldest snapshot therefore yields first.
 */
public final class SnapshotHold {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    private final Holds holds;
    private final NodeRuntime runtime;
    private final Lane applyLane;
    private final Holder holder;
    private final SpaceCheck space;
    private final YieldRule rule = new YieldRule();
    private long lastPinnedBytes;
    private long heldBytes;

    SnapshotHold(Holds holds, NodeRuntime runtime, Lane applyLane, Holder holder, SpaceCheck space) {
        this.holds = holds;
        this.runtime = runtime;
        this.applyLane = applyLane;
        this.holder = holder;
        this.space = space;
        this.lastPinnedBytes = space.pinnedBytes();
    }

    /**
     * Checks the snapshot periodically for as long as it is open. Both callbacks run on the lane.
     *
     * @param release gets the reason, at most once; must close the snapshot and fail its reader
     */
    public void monitor(Lane lane, BooleanSupplier isOpen, Consumer<String> release) {
        runtime.schedule(applyLane, CHECK_INTERVAL, () -> {
            Optional<String> shortage = holds.shortage(holds.snapshotResource(), rule, measure(), false);
            runtime.schedule(lane, Duration.ZERO, () -> {
                if (isOpen.getAsBoolean()) {
                    shortage.ifPresentOrElse(
                            reason -> {
                                holds.report(holder, reason);
                                release.accept(reason);
                            },
                            () -> monitor(lane, isOpen, release));
                }
            });
        });
    }

    /** Apply lane: a compaction turns live rows into pinned ones, and sizes from two moments would make that look like demand. */
    private long measure() {
        space.measure();
        long pinned = space.pinnedBytes();
        heldBytes = Math.min(pinned, heldBytes + Math.max(0, pinned - lastPinnedBytes));
        lastPinnedBytes = pinned;
        return heldBytes;
    }
}

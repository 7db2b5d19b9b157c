package io.kvorum.engine.hold;

import io.kvorum.engine.hold.Holds.Holder;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The old rows that one storage snapshot keeps. The storage reports only the sum for all snapshots, so each is charged with the increases
 * of that sum since it was taken, but never with more than the sum. The oldest snapshot therefore yields first.
 */
public final class SnapshotHold {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    private final Holds holds;
    private final NodeRuntime runtime;
    private final Holder holder;
    private final LongSupplier pinnedBytes;
    private long lastPinnedBytes;
    private long heldBytes;

    SnapshotHold(Holds holds, NodeRuntime runtime, Holder holder, LongSupplier pinnedBytes) {
        this.holds = holds;
        this.runtime = runtime;
        this.holder = holder;
        this.pinnedBytes = pinnedBytes;
        this.lastPinnedBytes = pinnedBytes.getAsLong();
    }

    /**
     * Checks the snapshot periodically for as long as it is open. Both callbacks run on the lane.
     *
     * @param release gets the reason, at most once; must close the snapshot and fail its reader
     */
    public void monitor(Lane lane, BooleanSupplier isOpen, Consumer<String> release) {
        runtime.schedule(lane, CHECK_INTERVAL, () -> {
            if (isOpen.getAsBoolean()) {
                holds.shortage(holds.snapshotResource(), measure())
                        .ifPresentOrElse(
                                reason -> {
                                    holds.report(holder, reason);
                                    release.accept(reason);
                                },
                                () -> monitor(lane, isOpen, release));
            }
        });
    }

    private long measure() {
        long pinned = pinnedBytes.getAsLong();
        heldBytes = Math.min(pinned, heldBytes + Math.max(0, pinned - lastPinnedBytes));
        lastPinnedBytes = pinned;
        return heldBytes;
    }
}

package io.kvorum.storage.mapdb;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.volume.VolumeFullException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the {@link Generation#wastedBytes waste} in a store that was opened or received, and starts a {@link Rebuild} when it is large. */
final class AutoDefragmenter {
    private static final Logger LOG = LoggerFactory.getLogger(AutoDefragmenter.class);
    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final long RETRY_SECONDS_MIN = 15;
    private static final long RETRY_SECONDS_MAX = 3_600;
    private static final long WASTED_BYTES_MIN = 8L << 20;

    private static final long TIGHT_GAIN_BYTES_MIN = 2L << 20;

    /** A member rejects writes below 64 MiB of free space, and its alarm stays until 4 MiB more are free. */
    static final long WRITABLE_BYTES = 68L << 20;

    /** Twice the free space below which a member rejects writes. */
    static final long RESERVE_BYTES = 128L << 20;

    private final MapDbStorage storage;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final boolean enabled;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private long retrySeconds = RETRY_SECONDS_MIN;
    private boolean backingOff;

    /** Whether the last rebuild left its space to the writers, which is pointless once their writes are rejected. */
    private boolean postponed;

    private volatile boolean closed;

    /** @param lane the one that runs rebuilds */
    AutoDefragmenter(MapDbStorage storage, NodeRuntime runtime, Lane lane, boolean enabled) {
        this.storage = storage;
        this.runtime = runtime;
        this.lane = lane;
        this.enabled = enabled;
    }

    /**
     * A rebuild normally writes no more than it frees. It starts earlier if the waste would soon take the space for the copy, but then
     * only if it leaves the reserve.
     */
    static boolean isDue(long wasted, long copied, long free) {
        long spare = free - copied - RESERVE_BYTES;
        boolean lastChance = spare >= 0 && spare < wasted + RESERVE_BYTES;
        return wasted >= Math.max(WASTED_BYTES_MIN, lastChance ? copied / 8 : copied);
    }

    /**
     * On a nearly full disk, reusable space counts too, because a member looks only at the disk. The rebuild starts while there is still
     * room for it, or when it may end the rejection of writes.
     */
    private static boolean isUrgent(long unused, long copied, long free) {
        return unused >= Math.max(TIGHT_GAIN_BYTES_MIN, free < WRITABLE_BYTES ? copied / 4 : copied)
                && free - WRITABLE_BYTES < 2 * copied + unused;
    }

    /** Schedules a check unless one is pending. Any thread. */
    void wake() {
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            runtime.schedule(lane, DELAY, this::check);
        }
    }

    private synchronized void check() {
        try {
            requireOpen();
            if (!storage.usable().isCounted()) {
                storage.locked(current -> current.beginCount(this::requireOpen)).run();
            }
            Generation generation;
            long unused;
            long copied;
            // These sizes are read from the data file, which a replacement of the rows would otherwise close.
            try (Reading reading = storage.read()) {
                generation = reading.generation();
                unused = generation.unusedTreeBytes();
                copied = generation.rebuiltBytes(storage.factory().usesValueFiles());
            }
            long free = storage.space().bytes();
            boolean due = isDue(generation.wastedBytes(), copied, free) || isUrgent(unused, copied, free);
            if (enabled && due && (!backingOff || (postponed && free < WRITABLE_BYTES))) {
                storage.rebuild(false).whenComplete((done, failure) -> onRebuilt(unused, copied, free, failure));
            } else {
                scheduled.set(false);
                if ((due && postponed) || !storage.usable().isCounted()) {
                    wake(); // The disk may fill without a write, or another store was installed meanwhile.
                }
            }
        } catch (RuntimeException failed) {
            if (!closed) {
                LOG.warn("cannot measure the unused space in the storage; retrying later: {}", failed.toString());
                retryLater(this::check);
            }
        }
    }

    /** The rebuild has logged its failure. */
    private void onRebuilt(long unused, long copied, long free, @Nullable Throwable failure) {
        postponed = failure instanceof VolumeFullException && free >= WRITABLE_BYTES;
        backingOff = failure != null;
        if (failure == null) {
            LOG.info(
                    "defragmented the storage: copied {} MiB to free {} MiB of deleted rows",
                    copied >> 20,
                    unused >> 20);
            retrySeconds = RETRY_SECONDS_MIN;
        } else {
            if (failure instanceof VolumeFullException) {
                // The waste keeps growing, and writes may soon depend on this rebuild.
                retrySeconds = Math.min(retrySeconds, 4 * RETRY_SECONDS_MIN);
            }
            retryLater(() -> {
                backingOff = false;
                wake();
            });
        }
        scheduled.set(false);
        wake(); // Another store may have been installed meanwhile.
    }

    private void retryLater(Runnable task) {
        runtime.schedule(lane, Duration.ofSeconds(retrySeconds), task);
        retrySeconds = Math.min(RETRY_SECONDS_MAX, 2 * retrySeconds);
    }

    private void requireOpen() {
        if (closed) {
            throw new CancellationException();
        }
    }

    /** Returns when no check is in progress and none will start. Must not be called with the writer lock. */
    void close() {
        closed = true;
        synchronized (this) {
            scheduled.set(true);
        }
    }
}

package io.kvorum.server.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Requests full collections from the serial collector. Java 17 collects the old generation before it enlarges it, but Java 25 first
 * grows the heap to its maximum, however much of it is garbage. A full collection is also the only time that the heap shrinks.
 *
 * <p>Does nothing with other collectors. Not for embedded members, because a collection pauses the whole process.
 */
public final class OldGeneration {
    /** Only the serial collector has a pool of this name. */
    private static final String POOL = "Tenured Gen";

    private static final long INTERVAL_MILLISECONDS = 1_000;

    /** A start that takes longer may be loading gigabytes of rows, log entries or snapshot, and their garbage must be collected. */
    private static final long SLOW_START_MILLISECONDS = 3_000;

    /** Less growth is not worth a collection, however small the heap is. */
    private static final long GROWTH_BYTES_MIN = 16L << 20;

    /** Above this size, clients and other members notice the pause. */
    private static final long LARGE_BYTES = 256L << 20;

    /** A member is idle if it is busy for less than this share of an interval. */
    private static final double IDLE_SHARE = 0.05;

    /** Longer than the warm-up, so that the collection frees its memory too. */
    private static final int IDLE_INTERVALS = 12;

    /** The collection repeats, because light load and a long warm-up count as idle but enlarge the heap again. */
    private static final int REPEAT_INTERVALS = 120;

    /** Above this size, shrinking the heap of an idle member is not worth the pause. */
    private static final long SHRINKABLE_BYTES_MAX = 64L << 20;

    private final LongSupplier busyNanoseconds;
    private long previousBusyNanoseconds;
    private long idleIntervals;

    /** @param busyNanoseconds the total time that the member has spent on client requests */
    OldGeneration(LongSupplier busyNanoseconds) {
        this.busyNanoseconds = busyNanoseconds;
    }

    /** Like {@link #lookAfter}, for a command that works until it exits. */
    public static void lookAfterBusyProcess() {
        lookAfter(new CountDownLatch(0), System::nanoTime);
    }

    /** Checks the old generation once a second, from when the member has started or is slow to start. Returns at once. */
    public static void lookAfter(CountDownLatch started, LongSupplier busyNanoseconds) {
        Thread thread = new Thread(() -> new OldGeneration(busyNanoseconds).run(started), "kvorum-heap");
        thread.setDaemon(true);
        thread.start();
    }

    private void run(CountDownLatch started) {
        try {
            started.await(SLOW_START_MILLISECONDS, TimeUnit.MILLISECONDS);
            // Loading the management beans would delay the first requests.
            TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLISECONDS);
            Optional<MemoryPoolMXBean> pool = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(candidate -> candidate.getName().equals(POOL))
                    .findFirst();
            while (pool.isPresent()) {
                if (isDue(
                        pool.get().getCollectionUsage().getUsed(),
                        pool.get().getUsage().getUsed())) {
                    System.gc();
                }
                TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLISECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Whether to collect now: a large heap when it has doubled, a small one when it has grown by half, and a very small one also every
     * two minutes while the member is idle. Called once per interval.
     *
     * @param kept bytes in the old generation after its last collection; 0 before the first
     * @param used bytes in it now
     */
    boolean isDue(long kept, long used) {
        long busy = busyNanoseconds.getAsLong();
        boolean idle =
                busy - previousBusyNanoseconds < IDLE_SHARE * TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLISECONDS);
        idleIntervals = idle ? idleIntervals + 1 : 0;
        previousBusyNanoseconds = busy;

        long growthMax = kept > LARGE_BYTES ? kept : Math.max(GROWTH_BYTES_MIN, kept / 2);
        return used - kept > growthMax
                || (idleIntervals % REPEAT_INTERVALS == IDLE_INTERVALS && kept <= SHRINKABLE_BYTES_MAX);
    }
}

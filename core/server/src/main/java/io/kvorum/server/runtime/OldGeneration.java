package io.kvorum.server.runtime;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Has the serial collector collect the old generation when garbage has gathered there: pages of the storage that were written
 * and left the cache, and arrays of the key index that others have replaced. Up to Java 17 the collector does so by itself whenever
 * that generation has grown; in 25 it enlarges the heap up to its maximum first, whatever is garbage in it. Each
 * collection also resizes the heap, by a {@link HeapRoom}.
 *
 * <p>Other collectors see to it themselves. For a process that belongs to the member: a collection stops all threads.
 */
public final class OldGeneration {
    /** What the serial collector, and no other, calls it. */
    private static final String POOL = "Tenured Gen";

    private static final long INTERVAL_MILLISECONDS = 1_000;

    /** Less than this is not worth a collection, however little is kept. */
    private static final long GROWTH_BYTES_MIN = 16L << 20;

    private static final long IDLE_GROWTH_BYTES_MIN = 8L << 20;

    /** Of so much a collection takes a moment that neither a caller nor another member notices. */
    private static final long SMALL_KEPT_BYTES_MAX = 256L << 20;

    private static final int IDLE_INTERVALS = 5;

    /** After so many idle ones, a member gives back the room that its last load or its warm-up took. */
    private static final int RESTING_INTERVALS = 12;

    /** The next load pays a collection to get that room back, so it is not given up in each pause. */
    private static final int INTERVALS_BETWEEN_SHRINKS = 120;

    /** Beyond this that room is a small share, and not worth a collection of its own. */
    private static final long RESTING_KEPT_BYTES_MAX = 64L << 20;

    private static final double IDLE_SHARE = 0.05;

    private final LongSupplier busyNanoseconds;
    private long busyThen;
    private long idle;
    private long leftAtStart = -1;
    private long usedAtStart;
    private long sinceShrink = INTERVALS_BETWEEN_SHRINKS;
    private HeapRoom room = HeapRoom.TIGHT;

    /** @param busyNanoseconds how long the member has worked for clients; grows */
    OldGeneration(LongSupplier busyNanoseconds) {
        this.busyNanoseconds = busyNanoseconds;
    }

    /** Looks after it once a second until the process ends. Returns at once. */
    public static void lookAfter(LongSupplier busyNanoseconds) {
        Thread thread = new Thread(() -> new OldGeneration(busyNanoseconds).run(), "kvorum-heap");
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            // The beans are loaded when a start is over, and clients have had their first answers.
            TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLISECONDS);
            Optional<MemoryPoolMXBean> pool = pool();

            while (pool.isPresent()) {
                look(pool.get());
                TimeUnit.MILLISECONDS.sleep(INTERVAL_MILLISECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<MemoryPoolMXBean> pool() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool ->
                        pool.getType() == MemoryType.HEAP && pool.getName().equals(POOL))
                .findFirst();
    }

    private void look(MemoryPoolMXBean pool) {
        long used = pool.getUsage().getUsed();
        long kept = kept(pool.getCollectionUsage().getUsed(), used);
        boolean due = isDue(kept, used);
        if (shrinks(kept)) {
            leave(HeapRoom.TIGHT);
            System.gc();
            due = false;
        }
        // Always, as on Java 17 a load that comes fills the heap before the next look. After a start, much more than
        // "kept" may be alive.
        leave(HeapRoom.forLoad(Math.max(kept, used / 4)));
        if (due) {
            System.gc();
        }
    }

    /**
     * A start that has filled a large heap has filled it with keys, so that counts as kept until the next collection. Not if there was
     * none yet, as on Java 25: only a collection enlarges the young generation.
     *
     * @param left bytes that the last collection left; 0 before the first
     */
    long kept(long left, long used) {
        if (leftAtStart < 0) {
            leftAtStart = left;
            usedAtStart = used;
        }
        return left > 0 && left == leftAtStart && usedAtStart > SMALL_KEPT_BYTES_MAX ? usedAtStart : left;
    }

    private void leave(HeapRoom wanted) {
        if (wanted.percentMin() != room.percentMin()) {
            room = wanted;
            wanted.apply();
        }
    }

    /** Whether to give all free room back now. Asked once a second, after {@link #isDue}. */
    boolean shrinks(long kept) {
        if (++sinceShrink < INTERVALS_BETWEEN_SHRINKS || idle < RESTING_INTERVALS || kept > RESTING_KEPT_BYTES_MAX) {
            return false;
        }
        sinceShrink = 0;
        return true;
    }

    /**
     * Whether to collect now: a large heap when it has doubled, a small one when it has grown by half, and sooner on an idle member.
     * So the share of time that collections take does not grow with the heap. Asked once a second.
     *
     * @param kept bytes that the last collection of the old generation left there; 0 before the first
     * @param used bytes that are there now
     */
    boolean isDue(long kept, long used) {
        long busy = busyNanoseconds.getAsLong();
        idle = busy - busyThen < IDLE_SHARE * TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLISECONDS) ? idle + 1 : 0;
        busyThen = busy;

        long growth = used - kept;
        if (kept > SMALL_KEPT_BYTES_MAX) {
            return growth > kept;
        }
        return growth
                > (idle >= IDLE_INTERVALS
                        ? Math.max(IDLE_GROWTH_BYTES_MIN, kept / 4)
                        : Math.max(GROWTH_BYTES_MIN, kept / 2));
    }
}

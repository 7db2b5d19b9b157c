package io.kvorum.server.runtime;

import io.kvorum.spi.runtime.LaneKind;

/**
 * Which lane runs on which thread: the one table.
 *
 * <p>On up to {@value #SMALL_MACHINE_CORES} cores the lanes of the write path that only compute share a thread, because a
 * hand-over costs more there than it wins. What waits for the disk has threads of its own everywhere: the log's sync, the
 * storage's flush, and snapshots. Fan-out of watches never delays a reply, so it does not share the
 * thread of apply. Ranges have one thread per lane, of which there are as many as the runtime's parallelism.
 */
final class LanePlacement {
    static final int SMALL_MACHINE_CORES = 4;

    private static final String SHARED = "kvorum-apply";

    private final boolean small;

    LanePlacement(int cores) {
        this.small = cores <= SMALL_MACHINE_CORES;
    }

    /** Name of the thread for a lane; lanes with the same answer share it. */
    String threadOf(String lane, LaneKind kind) {
        return isGuest(kind) ? SHARED : "kvorum-" + lane;
    }

    /**
     * Whether the thread of {@link #isHost a host} runs such lanes when it has nothing else to do. A single write waits for the log,
     * which has its thread: that one also prepares the write and applies it then, and nobody else needs to be woken for it.
     */
    boolean isGuest(LaneKind kind) {
        return small && (kind == LaneKind.CALLS || kind == LaneKind.UPKEEP);
    }

    /** Whether the thread of such a lane runs others, too. */
    boolean isHost(LaneKind kind) {
        return small && kind == LaneKind.LOG;
    }

    /**
     * Priority of the thread of such a lane. What nobody waits for is behind: a gigabyte that another member gets, or a store that is
     * written anew, may take longer, but no client's call. On Linux the JVM applies priorities only with -XX:ThreadPriorityPolicy=1.
     */
    static int priorityOf(LaneKind kind) {
        return kind == LaneKind.BACKGROUND ? Thread.MIN_PRIORITY : Thread.NORM_PRIORITY;
    }
}

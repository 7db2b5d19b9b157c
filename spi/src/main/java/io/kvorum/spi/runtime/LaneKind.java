package io.kvorum.spi.runtime;

/** The kind of work on a lane. It determines the lane's thread and priority. The simulation delays {@link #LOG} lanes by the time of a sync. */
public enum LaneKind {
    /** On the path of client calls. Tasks never block; on small machines, such lanes share a thread. */
    CALLS,

    /**
     * Short housekeeping tasks, such as timeouts. They never block, and on small machines share the thread of the
     * {@link #CALLS} lanes.
     */
    UPKEEP,

    /**
     * Syncs a log on a dedicated thread; client calls wait for these syncs. On small machines that thread also runs the
     * {@link #CALLS} and {@link #UPKEEP} lanes while it has nothing to write, so that a single write wakes no other
     * thread.
     */
    LOG,

    /** Tasks may block, for example on disk I/O. Has a dedicated thread. */
    WAITING,

    /** Like {@link #WAITING}, for background work. Its thread has a lower priority, if the JVM applies priorities. */
    BACKGROUND
}

package io.kvorum.junit;

import java.time.Duration;

/** A member of a {@link KvorumCluster}. Its data survives restarts until the cluster is closed. Thread-safe. */
public interface KvorumMember {
    /** Returns {@code n1}, {@code n2}, … in the order of {@link KvorumCluster#members}. */
    String name();

    /** Returns the client URL, which stays the same across restarts. */
    String endpoint();

    /** Returns the peer URL. It only identifies the member; nothing listens on it. */
    String peerUrl();

    /** Returns whether the member is running and not paused. */
    boolean isRunning();

    /** Returns whether the member is running and considers itself the leader. */
    boolean leads();

    /** Restarts the member with its data, and blocks until it is ready, which requires a quorum. */
    void start();

    /** Stops the member gracefully: requests in flight complete, and a leader transfers leadership first. */
    void stop();

    /** Stops the member abruptly, like {@code kill -9}: requests in flight get no response. */
    void kill();

    /** Suspends the member until {@link #resume}. It responds to nothing, but its connections stay open. */
    void pause();

    /** Resumes a paused member. */
    void resume();

    /** Partitions the member from all others until {@link KvorumCluster#heal}. Clients can still reach it. */
    void isolate();

    /** Slows down each sync of the write-ahead log, until {@link KvorumCluster#heal}. Only for in-memory clusters. */
    void slowDisk(Duration delay);

    /** Simulates a full disk until {@link KvorumCluster#heal}: writes fail unless another member can lead, and reads succeed. Only for in-memory clusters. */
    void fullDisk();
}

package io.kvorum.replication.driver;

import java.time.Duration;

/**
 * Decides when committed entries are applied before this member has synced them. That costs memory and CPU time, so it starts only when
 * an entry has waited noticeably for this member's disk after a majority had stored it. Protocol lane.
 */
final class SyncLag {
    private static final long NOTICEABLE_NANOSECONDS = Duration.ofMillis(10).toNanos();
    private static final long REMEMBERED_NANOSECONDS = Duration.ofMinutes(1).toNanos();

    /** The committed entry that is being timed, or 0. */
    private long awaitedIndex;

    private long awaitedSince;
    private boolean lagging;
    private long laggedAt;

    /** Returns whether the log has recently lagged behind the commit index. */
    boolean update(long now, long commitIndex, long storedIndex) {
        if (awaitedIndex != 0 && now - awaitedSince >= NOTICEABLE_NANOSECONDS) {
            lagging = true;
            laggedAt = now;
        } else if (now - laggedAt >= REMEMBERED_NANOSECONDS) {
            lagging = false;
        }
        if (storedIndex >= awaitedIndex) {
            awaitedIndex = commitIndex > storedIndex ? commitIndex : 0;
            awaitedSince = now;
        }
        return lagging;
    }
}

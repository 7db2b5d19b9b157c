package io.kvorum.engine.maintenance;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Which revision was the newest one period ago (R108): recorded ten times a period, or ten times an hour if the period is
 * longer. One thread.
 */
final class RecordedRevisions {
    private static final Duration LONGEST_WAIT = Duration.ofHours(1);
    private static final int RECORDS_PER_WAIT = 10;

    /** A retention of microseconds, which etcd accepts, must not keep a member busy. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(100);

    private final Queue<Long> revisions = new ArrayDeque<>();
    private final Duration interval;
    private final long recordsPerPeriod;
    private final long recordsPerWait;
    private long recordsToWait;

    RecordedRevisions(Duration period) {
        Duration wait = period.compareTo(LONGEST_WAIT) < 0 ? period : LONGEST_WAIT;
        Duration tenth = wait.dividedBy(RECORDS_PER_WAIT);
        interval = tenth.compareTo(SHORTEST_INTERVAL) < 0 ? SHORTEST_INTERVAL : tenth;
        recordsPerPeriod = intervalsIn(period);
        recordsPerWait = intervalsIn(wait);
    }

    /** How many intervals cover so much time. */
    private long intervalsIn(Duration time) {
        return time.plus(interval).minusNanos(1).dividedBy(interval);
    }

    /** When to record the next one. */
    Duration interval() {
        return interval;
    }

    /** Records the newest revision and gives the one to compact to; 0 while it is not time for that. */
    long record(long newest) {
        revisions.add(newest);
        if (revisions.size() > recordsPerPeriod + 1) {
            revisions.remove();
        }
        recordsToWait = Math.max(0, recordsToWait - 1);
        return recordsToWait > 0 || revisions.size() <= recordsPerPeriod ? 0 : revisions.element();
    }

    /** A compaction came through: the next one has time. */
    void onCompacted() {
        recordsToWait = recordsPerWait;
    }
}

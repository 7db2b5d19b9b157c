package io.kvorum.replication.driver.status;

import io.kvorum.spi.consensus.ReplicationStatistics.Answers;

/** How fast one follower answers. Of several requests under way the first one is measured. One thread. */
final class AnswerMeter {
    private static final long NONE = -1;

    private long askedAt = NONE;
    private long successes;
    private long failures;
    private long latest;
    private long minimum;
    private long maximum;
    private double sum;
    private double sumOfSquares;

    /** @param now monotonic time in nanoseconds */
    void asked(long now) {
        if (askedAt == NONE) {
            askedAt = now;
        }
    }

    /** There is no connection: what was asked is lost. */
    void disconnected() {
        if (askedAt != NONE) {
            failures++;
            askedAt = NONE;
        }
    }

    void answered(long now) {
        if (askedAt == NONE) {
            return;
        }
        latest = now - askedAt;
        askedAt = NONE;
        minimum = successes == 0 ? latest : Math.min(minimum, latest);
        maximum = Math.max(maximum, latest);
        sum += latest;
        sumOfSquares += (double) latest * latest;
        successes++;
    }

    Answers toAnswers() {
        double average = successes == 0 ? 0 : sum / successes;
        double variance = successes == 0 ? 0 : sumOfSquares / successes - average * average;
        return new Answers(successes, failures, latest, average, Math.sqrt(Math.max(0, variance)), minimum, maximum);
    }
}

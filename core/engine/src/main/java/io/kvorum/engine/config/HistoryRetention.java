package io.kvorum.engine.config;

import java.time.Duration;

/** What automatic compaction leaves of the history (R108). */
public sealed interface HistoryRetention {
    /** Everything: nothing is compacted unless somebody asks for it. */
    HistoryRetention ALL = new All();

    /** See {@link #ALL}. */
    record All() implements HistoryRetention {}

    /**
     * The newest revisions.
     *
     * @param count how many, at least 1
     */
    record Revisions(long count) implements HistoryRetention {
        public Revisions {
            if (count < 1) {
                throw new IllegalArgumentException("retention must be positive: " + count);
            }
        }
    }

    /**
     * What was written lately.
     *
     * @param time how far it goes back, more than nothing
     */
    record Period(Duration time) implements HistoryRetention {
        public Period {
            if (time.isNegative() || time.isZero()) {
                throw new IllegalArgumentException("retention must be positive: " + time);
            }
        }
    }
}

package io.kvorum.server.runtime;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * The moments at which a member's periodic tasks run: the multiples of their periods.
 *
 * @param originNanoseconds differs between members, so that those on one machine do not start their elections at the same moment
 */
@NullMarked
record Ticks(long originNanoseconds) {
    /** The delay until the first multiple that is at least half a period away, so that a late task does not run twice in a row. */
    Duration delay(Duration period, long nowNanoseconds) {
        long length = period.toNanos();
        long left = length - Math.floorMod(nowNanoseconds - originNanoseconds, length);
        return Duration.ofNanos(left < length / 2 ? left + length : left);
    }
}

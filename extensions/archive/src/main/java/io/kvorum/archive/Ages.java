package io.kvorum.archive;

import io.kvorum.archive.catalogue.Catalogue;
import io.kvorum.archive.format.Inventory;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * Decides whether a time in the archive is older than the retention period. The wall clock may have jumped ahead, also before this process
 * started, so the archive's timestamps or the monotonic clock must confirm it. Background lane.
 */
final class Ages {
    private static final long TRUSTED_PAUSE_MILLISECONDS =
            Duration.ofMinutes(10).toMillis();
    private static final long COUNTED_PAUSE_MAX_MILLISECONDS =
            Duration.ofDays(1).toMillis();

    private final Clock clock;
    private final long maxAgeMilliseconds;

    /** When each time of the latest round was first tested, by the monotonic clock. */
    private Map<Long, Long> firstSeenNanoseconds = Map.of();

    Ages(Clock clock, Duration maxAge) {
        this.clock = clock;
        this.maxAgeMilliseconds = maxAge.toMillis();
    }

    /** Returns the test for one round of retention. */
    LongPredicate isOld(Catalogue catalogue) {
        Map<Long, Long> earlier = firstSeenNanoseconds;
        firstSeenNanoseconds = new HashMap<>();
        long now = clock.wallMilliseconds();
        return time -> {
            long firstSeen = earlier.getOrDefault(time, clock.nanoseconds());
            firstSeenNanoseconds.put(time, firstSeen);
            long observed = Duration.ofNanos(clock.nanoseconds() - firstSeen).toMillis();
            return now - time > maxAgeMilliseconds
                    && Math.max(observed, recordedAge(catalogue, time, now)) > maxAgeMilliseconds;
        };
    }

    /** A jump looks like a pause between two timestamps, so the longest pause does not count, and the others are capped. */
    private static long recordedAge(Catalogue catalogue, long time, long now) {
        LongStream between = catalogue.timelines().stream()
                .flatMap(Inventory::positions)
                .mapToLong(ExportPosition::wallMilliseconds)
                .filter(each -> time < each && each < now);
        long[] times =
                LongStream.concat(LongStream.of(time, now), between).sorted().toArray();
        long age = 0;
        long longest = 0;
        for (int i = 1; i < times.length; i++) {
            long pause = Math.min(times[i] - times[i - 1], COUNTED_PAUSE_MAX_MILLISECONDS);
            age += pause;
            longest = Math.max(longest, pause);
        }
        return longest > TRUSTED_PAUSE_MILLISECONDS ? age - longest : age;
    }
}

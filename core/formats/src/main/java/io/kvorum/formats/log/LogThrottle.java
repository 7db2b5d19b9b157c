package io.kvorum.formats.log;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Lets each kind of repeated failure be logged at most once a minute. Any thread. */
public final class LogThrottle {
    private static final long PAUSE_NANOSECONDS = Duration.ofMinutes(1).toNanos();

    /** Bounds the memory if the kinds contain variable text. */
    private static final int KINDS_MAX = 256;

    private final LongSupplier nanoseconds;
    private final Map<String, Long> loggedAt = new HashMap<>();

    /** @param nanoseconds a monotonic clock */
    public LogThrottle(LongSupplier nanoseconds) {
        this.nanoseconds = nanoseconds;
    }

    /** Whether to log a failure of this kind now. If so, the next minute begins. */
    public synchronized boolean isDue(String kind) {
        long now = nanoseconds.getAsLong();
        Long last = loggedAt.get(kind);
        if (last != null && now - last < PAUSE_NANOSECONDS) {
            return false;
        }
        if (loggedAt.size() >= KINDS_MAX) {
            loggedAt.clear();
        }
        loggedAt.put(kind, now);
        return true;
    }
}

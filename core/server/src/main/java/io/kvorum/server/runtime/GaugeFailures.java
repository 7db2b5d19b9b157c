package io.kvorum.server.runtime;

import io.kvorum.formats.log.Throwables;
import io.kvorum.spi.runtime.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the samples that gauges fail to give. Logs each metric at most once a minute, because every scrape repeats it. Any thread. */
final class GaugeFailures {
    private static final Logger LOG = LoggerFactory.getLogger(GaugeFailures.class);
    private static final long PAUSE_NANOSECONDS = Duration.ofMinutes(1).toNanos();

    private final Clock clock;

    // Guarded by this
    private final Map<String, Long> loggedAt = new HashMap<>();
    private long count;

    GaugeFailures(Clock clock) {
        this.clock = clock;
    }

    /** Empty if the gauge throws. */
    OptionalDouble sample(String name, DoubleSupplier gauge) {
        try {
            return OptionalDouble.of(gauge.getAsDouble());
        } catch (Throwable failure) {
            if (countAndCheckDue(name)) {
                LOG.warn("the gauge {} failed, so its sample is left out", name, Throwables.printable(failure));
            }
            return OptionalDouble.empty();
        }
    }

    void onOverdue(String name, String owner) {
        if (countAndCheckDue(name)) {
            LOG.warn("the gauge {} is left out, because {} is too busy to compute it, or blocked", name, owner);
        }
    }

    synchronized long count() {
        return count;
    }

    private synchronized boolean countAndCheckDue(String name) {
        count++;
        long now = clock.nanoseconds();
        Long last = loggedAt.get(name);
        if (last != null && now - last < PAUSE_NANOSECONDS) {
            return false;
        }
        loggedAt.put(name, now);
        return true;
    }
}

package io.kvorum.server.hosting;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.formats.log.LogThrottle;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the failures of one service, and logs each kind at most once a minute, because timers repeat them. Any thread. */
final class ServiceFailures {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceFailures.class);

    private final String name;
    private final String internalText;
    private final LogThrottle throttle;
    private final Metrics.Counter count;

    ServiceFailures(String name, NodeRuntime runtime) {
        this.name = name;
        this.internalText = "the service \"" + name + "\" failed; see the member's log";
        this.throttle = new LogThrottle(runtime.clock()::nanoseconds);
        this.count = runtime.metrics()
                .counter(
                        "kvorum_service_failures_total",
                        "Exceptions of a plug-in's service, and errors and denied requests of its background work.",
                        "service",
                        name);
    }

    /** Returns the error for the client. */
    KvorumException onException(Throwable failure) {
        if (isDue(failure.toString())) {
            LOG.error("the service \"{}\" failed", name, failure);
        }
        return KvorumException.withText(StatusCode.INTERNAL, internalText, Retry.UNKNOWN_OUTCOME);
    }

    /** For an error that no client receives. */
    void onBackgroundError(KvorumException error) {
        if (!error.text().equals(internalText) && isDue(error.text())) {
            LOG.warn("background work of the service \"{}\" failed: {}", name, error.getMessage());
        }
    }

    /** For an exception that is logged elsewhere. */
    void count() {
        count.increment();
    }

    void onOwnUserDenied(String user) {
        if (isDue(user)) {
            LOG.warn(
                    "the service \"{}\" lacks a permission for its background work; add the user {} with --no-password, and grant it a role",
                    name,
                    user);
        }
    }

    private boolean isDue(String kind) {
        count.increment();
        return throttle.isDue(kind);
    }
}

package io.kvorum.engine.admission;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.Metrics.Histogram;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.command.Operation;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * How long requests take from their arrival to their answer, by kind and success, under etcd's name. Any thread.
 *
 * <p>As in etcd, one that went through the log has succeeded whatever came of it: a lease that does not exist is no failure of
 * the server.
 */
public final class RequestTimes {
    private static final double[] SECONDS = Metrics.doublingBuckets(0.001, 14);

    private final Clock clock;
    private final Metrics metrics;

    /** By code of the operation, first those that failed; made when one is seen first. */
    private final AtomicReferenceArray<Histogram> replicated = new AtomicReferenceArray<>(2 * (Operation.CODE_MAX + 1));

    public RequestTimes(NodeRuntime runtime) {
        clock = runtime.clock();
        metrics = runtime.metrics();
    }

    /** The measurement of one kind. */
    public Histogram of(String type, boolean success) {
        return metrics.histogram(
                "etcd_server_request_duration_seconds",
                "Time from the arrival of a request to its response.",
                SECONDS,
                "type",
                type,
                "success",
                Boolean.toString(success));
    }

    /** A request that went through the log has its answer. */
    void answered(Operation<?, ?> operation, long begunNanoseconds, boolean success) {
        int index = 2 * operation.code() + (success ? 1 : 0);
        Histogram histogram = replicated.get(index);
        if (histogram == null) {
            // Who makes it twice gets the same one.
            histogram = of(operation.name(), success);
            replicated.set(index, histogram);
        }
        histogram.observe((clock.nanoseconds() - begunNanoseconds) / 1e9);
    }
}

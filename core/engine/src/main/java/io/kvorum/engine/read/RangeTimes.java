package io.kvorum.engine.read;

import io.kvorum.api.Reply;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.admission.RequestTimes;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.Metrics.Histogram;
import io.kvorum.spi.runtime.NodeRuntime;

/** How long reads of ranges take, with and without the wait for the quorum, under etcd's names. Any thread. */
public final class RangeTimes {
    private static final String TYPE = "Range";
    private static final String TRANSACTION = "ReadonlyTxn";

    private final Clock clock;
    private final Outcome succeeded;
    private final Outcome failed;
    private final Histogram succeededTransactions;
    private final Histogram failedTransactions;

    private record Outcome(Histogram whole, Histogram reading) {}

    public RangeTimes(NodeRuntime runtime, RequestTimes requests) {
        clock = runtime.clock();
        succeeded = new Outcome(requests.of(TYPE, true), reading(runtime.metrics(), true));
        failed = new Outcome(requests.of(TYPE, false), reading(runtime.metrics(), false));
        succeededTransactions = requests.of(TRANSACTION, true);
        failedTransactions = requests.of(TRANSACTION, false);
    }

    private static Histogram reading(Metrics metrics, boolean success) {
        return metrics.histogram(
                "etcd_server_range_duration_seconds",
                "Time to read a key range, without the wait for the quorum.",
                Metrics.doublingBuckets(0.0001, 20),
                "success",
                Boolean.toString(success));
    }

    /** A request has come. */
    public <A> Timed<A> begin(Reply<A> reply) {
        return new Timed<>(this, reply);
    }

    /** A transaction has come that only reads. */
    public <A> Reply<A> beginTransaction(Reply<A> reply) {
        long arrived = clock.nanoseconds();
        return Reply.of(
                answer -> {
                    succeededTransactions.observe((clock.nanoseconds() - arrived) / 1e9);
                    reply.complete(answer);
                },
                failure -> {
                    failedTransactions.observe((clock.nanoseconds() - arrived) / 1e9);
                    reply.fail(failure);
                });
    }

    /**
     * The reply to one read.
     *
     * @param <A> the answer
     */
    public static final class Timed<A> implements Reply<A> {
        private final RangeTimes times;
        private final Reply<A> reply;
        private final long arrived;
        private long begun;
        private boolean reading;

        private Timed(RangeTimes times, Reply<A> reply) {
            this.times = times;
            this.reply = reply;
            this.arrived = times.clock.nanoseconds();
        }

        /** The wait for the quorum is over, and the caller may read. */
        public void beginReading() {
            begun = times.clock.nanoseconds();
            reading = true;
        }

        @Override
        public void complete(A answer) {
            end(times.succeeded);
            reply.complete(answer);
        }

        @Override
        public void fail(KvorumException failure) {
            end(times.failed);
            reply.fail(failure);
        }

        private void end(Outcome outcome) {
            long now = times.clock.nanoseconds();
            outcome.whole().observe((now - arrived) / 1e9);
            if (reading) {
                outcome.reading().observe((now - begun) / 1e9);
            }
        }
    }
}

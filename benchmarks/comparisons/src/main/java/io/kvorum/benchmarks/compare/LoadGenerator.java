package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.util.Map;

/** The source of the requests in {@link FirstMinutes}. Each load returns at least its rate, p50, p99, failures and the server's CPU time. */
interface LoadGenerator {
    int WATCHERS = 1_000;
    int WATCH_STREAMS = 10;
    int WATCHED_PUTS_PER_SECOND = 200;

    /** A fixed number of requests. */
    interface Load {
        Map<Figure, Double> on(MeasuredServer server) throws InterruptedException;
    }

    /** Multiplies all numbers of requests. */
    double scale();

    default long scaled(long count) {
        return Math.max(1, Math.round(count * scale()));
    }

    /** Runs before the first round, so that only the measured server is cold. */
    default void warmUp(ServerCommand command) throws InterruptedException {}

    /** Ten clients share a connection. */
    Load puts(long count, int clients);

    /** Lease renewals from 100 clients. */
    Load keepAlives(long count);

    /** Puts to one key that all watchers watch. The figures are per event. */
    Load watches(long puts);

    /** This program's own drivers, on grpc-java. Puts are spread over {@code keys} keys. */
    record BuiltIn(long keys, double scale) implements LoadGenerator {
        private static final double SECONDS_MAX = 3_600;

        @Override
        public void warmUp(ServerCommand command) throws InterruptedException {
            try (MeasuredServer server = command.withMembers(1).start()) {
                keepAlives(60_000).on(server);
                puts(2_000, 1).on(server);
                puts(60_000, 1000).on(server);
            }
        }

        @Override
        public Load puts(long count, int clients) {
            Workload puts = Workload.puts(clients, Math.max(1, clients / 10), keys);
            return server -> Figure.of(server.drive(puts, scaled(count), SECONDS_MAX));
        }

        @Override
        public Load keepAlives(long count) {
            return server -> Figure.of(SteadyWorkload.keepAlive(server, scaled(count), SECONDS_MAX));
        }

        @Override
        public Load watches(long puts) {
            return server -> Figure.of(SteadyWorkload.watch(WATCHERS, WATCH_STREAMS, WATCHED_PUTS_PER_SECOND)
                    .on(server, (double) scaled(puts) / WATCHED_PUTS_PER_SECOND));
        }
    }
}

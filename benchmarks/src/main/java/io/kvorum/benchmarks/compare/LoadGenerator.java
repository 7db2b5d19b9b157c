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

    /** Runs before the first round, so that only the measured server is cold. */
    default void warmUp(ServerCommand command, double scale) throws InterruptedException {}

    Map<Figure, Double> puts(MeasuredServer server, long count, int clients, int connections)
            throws InterruptedException;

    /** Lease renewals from 100 clients. */
    Map<Figure, Double> keepAlives(MeasuredServer server, long count) throws InterruptedException;

    /** Puts to one key that all watchers watch. The figures are per event. */
    Map<Figure, Double> watches(MeasuredServer server, long puts) throws InterruptedException;

    /** This program's own drivers, on grpc-java. Puts are spread over {@code keys} keys. */
    record BuiltIn(long keys) implements LoadGenerator {
        private static final double SECONDS_MAX = 3_600;

        @Override
        public void warmUp(ServerCommand command, double scale) throws InterruptedException {
            try (MeasuredServer server = command.withMembers(1).start()) {
                keepAlives(server, (long) (60_000 * scale));
                puts(server, (long) (2_000 * scale), 1, 1);
                puts(server, (long) (60_000 * scale), 1000, 100);
            }
        }

        @Override
        public Map<Figure, Double> puts(MeasuredServer server, long count, int clients, int connections)
                throws InterruptedException {
            return Figure.of(server.drive(Workload.puts(clients, connections, keys), count, SECONDS_MAX));
        }

        @Override
        public Map<Figure, Double> keepAlives(MeasuredServer server, long count) throws InterruptedException {
            return Figure.of(SteadyWorkload.keepAlive(server, count, SECONDS_MAX));
        }

        @Override
        public Map<Figure, Double> watches(MeasuredServer server, long puts) throws InterruptedException {
            return Figure.of(SteadyWorkload.watch(WATCHERS, WATCH_STREAMS, WATCHED_PUTS_PER_SECOND)
                    .on(server, (double) puts / WATCHED_PUTS_PER_SECOND));
        }
    }
}

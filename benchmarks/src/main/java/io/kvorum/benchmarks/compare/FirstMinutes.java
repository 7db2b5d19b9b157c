package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The workloads that a user tries first. Each starts a new server of one or three members, which gets a fixed number of requests before
 * the measurement, and no idle time.
 *
 * @param scale multiplies all numbers of requests
 */
record FirstMinutes(LoadGenerator generator, List<Scenario> scenarios, double scale) implements Trial {
    static final String NAME = "first-minutes";

    private static final List<Figure> REPORTED =
            List.of(Figure.RATE, Figure.P50, Figure.P99, Figure.SLOWEST, Figure.CPU, Figure.FAILURES, Figure.OTHERS);

    enum Scenario {
        FIRST_PUTS("first 60,000 puts", 1),
        SECOND_PUTS("second 200,000 puts", 1),
        ONE_CLIENT("one client", 1),
        KEEP_ALIVES("keep-alives", 1),
        WATCHES("1,000 watchers", 1),
        CLUSTER_PUTS("three members, 300 clients", 3),
        CLUSTER_ONE_CLIENT("three members, one client", 3),
        CLUSTER_TLS("three members, mutual TLS, 300 clients", 3);

        final String title;
        private final int members;

        Scenario(String title, int members) {
            this.title = title;
            this.members = members;
        }

        /** The name on the command line. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private interface Load {
        Map<Figure, Double> on(MeasuredServer server) throws InterruptedException;
    }

    /** The last load is the measured one. */
    private List<Load> loads(Scenario scenario) {
        return switch (scenario) {
            case FIRST_PUTS -> List.of(puts(60_000, 1000));
            case SECOND_PUTS -> List.of(puts(200_000, 1000), puts(200_000, 1000));
            case ONE_CLIENT -> List.of(puts(20_000, 50), puts(10_000, 1));
            case KEEP_ALIVES -> List.of(keepAlives(30_000), keepAlives(60_000));
            case WATCHES -> List.of(puts(60_000, 1000), watches(1_000), watches(1_000));
            case CLUSTER_PUTS, CLUSTER_TLS -> List.of(puts(100_000, 300), puts(100_000, 300));
            case CLUSTER_ONE_CLIENT -> List.of(puts(20_000, 50), puts(5_000, 1));
        };
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void prepare(ServerCommand command) throws InterruptedException {
        generator.warmUp(command, scale);
    }

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        List<Result> results = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            if (scenario == Scenario.CLUSTER_TLS) {
                try (MutualTls tls = MutualTls.create(command.root())) {
                    results.add(measure(tls.secure(command), scenario));
                }
            } else {
                results.add(measure(command, scenario));
            }
        }
        return results;
    }

    private Result measure(ServerCommand command, Scenario scenario) throws InterruptedException {
        long launched = System.nanoTime();
        try (MeasuredServer server = command.withMembers(scenario.members).start()) {
            double startSeconds = (System.nanoTime() - launched) / 1e9;
            List<Load> loads = loads(scenario);
            for (Load warmUp : loads.subList(0, loads.size() - 1)) {
                warmUp.on(server);
            }
            Map<Figure, Double> figures = loads.get(loads.size() - 1).on(server);
            figures.keySet().retainAll(REPORTED);
            figures.put(Figure.FIRST_PUT, startSeconds);
            // The data is discarded, and the last members of a cluster take seconds to stop gracefully.
            server.members().forEach(MeasuredMember::kill);
            return new Result(scenario.title, figures);
        }
    }

    /** Ten clients share a connection. */
    private Load puts(long count, int clients) {
        return server -> generator.puts(server, scaled(count), clients, Math.max(1, clients / 10));
    }

    private Load keepAlives(long count) {
        return server -> generator.keepAlives(server, scaled(count));
    }

    private Load watches(long puts) {
        return server -> generator.watches(server, scaled(puts));
    }

    private long scaled(long count) {
        return Math.max(1, Math.round(count * scale));
    }
}

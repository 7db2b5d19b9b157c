package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.compare.LoadGenerator.Load;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The workloads that a user tries first. Each starts a new server of one or three members, which gets a fixed number of requests before
 * the measurement, and no idle time.
 */
record FirstMinutes(LoadGenerator generator, List<Scenario> scenarios) implements Trial {
    static final String NAME = "first-minutes";

    private static final List<Figure> REPORTED =
            List.of(Figure.RATE, Figure.P50, Figure.P99, Figure.SLOWEST, Figure.CPU, Figure.FAILURES, Figure.OTHERS);

    enum Scenario {
        FIRST_PUTS("first 60,000 puts", 1),
        SECOND_PUTS("second 200,000 puts", 1),
        IDLE_MEMORY("200,000 puts, then 20 idle seconds", 1),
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

    /** The last load is the measured one. */
    private List<Load> loads(Scenario scenario) {
        Load manyPuts = generator.puts(200_000, 1000);
        Load clusterPuts = generator.puts(100_000, 300);
        Load watches = generator.watches(1_000);
        return switch (scenario) {
            case FIRST_PUTS -> List.of(generator.puts(60_000, 1000));
            case SECOND_PUTS -> List.of(manyPuts, manyPuts);
            case IDLE_MEMORY -> List.of(manyPuts);
            case ONE_CLIENT -> List.of(generator.puts(20_000, 50), generator.puts(10_000, 1));
            case KEEP_ALIVES -> List.of(generator.keepAlives(30_000), generator.keepAlives(60_000));
            case WATCHES -> List.of(generator.puts(60_000, 1000), watches, watches);
            case CLUSTER_PUTS, CLUSTER_TLS -> List.of(clusterPuts, clusterPuts);
            case CLUSTER_ONE_CLIENT -> List.of(generator.puts(20_000, 50), generator.puts(5_000, 1));
        };
    }

    @Override
    public void prepare(ServerCommand command) throws InterruptedException {
        generator.warmUp(command);
    }

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws IOException, InterruptedException {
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
            double startCpuSeconds = ProcessUsage.cpuSeconds(server.pids());
            Map<Figure, Double> figures = Map.of();
            for (Load load : loads(scenario)) {
                figures = load.on(server);
            }
            figures.keySet().retainAll(REPORTED);
            figures.putAll(Map.of(Figure.FIRST_PUT, startSeconds, Figure.FIRST_PUT_CPU, startCpuSeconds));
            if (scenario == Scenario.IDLE_MEMORY) {
                Thread.sleep(generator.scaled(20_000));
                figures.put(Figure.IDLE, Figure.residentMebibytes(server.pids()));
            }
            // The data is discarded, and the last members of a cluster take seconds to stop gracefully.
            server.members().forEach(MeasuredMember::kill);
            return new Result(scenario.title, figures);
        }
    }
}

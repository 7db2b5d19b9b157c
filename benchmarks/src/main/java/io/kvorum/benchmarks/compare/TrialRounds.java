package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Starts servers one after the other for each trial, several times. */
final class TrialRounds {
    private final List<Trial> trials;
    private final List<ServerCommand> servers;
    private final PrintWriter progress;

    TrialRounds(List<Trial> trials, List<ServerCommand> servers, PrintWriter progress) {
        this.trials = trials;
        this.servers = servers;
        this.progress = progress;
    }

    /** Makes this program quick, by load on a server that is none of the measured ones. */
    static void warmDriver(ServerCommand empty, double seconds) throws InterruptedException {
        try (MeasuredServer server = empty.start()) {
            server.drive(Workload.puts(1000, 100, 1_000), Long.MAX_VALUE, seconds);
        }
    }

    Comparison run(int rounds) throws InterruptedException {
        Comparison comparison =
                new Comparison(servers.stream().map(ServerCommand::name).toList());
        for (Trial trial : trials) {
            for (ServerCommand server : servers) {
                trial.prepare(server);
            }
            for (int round = 1; round <= rounds; round++) {
                for (ServerCommand server : servers) {
                    for (Trial.Result result : trial.measure(server, progress)) {
                        comparison.add(result.workload(), server.name(), result.figures());
                        progress.printf(
                                "%s round %d %s: %s%n",
                                server.name(), round, result.workload(), told(result.figures()));
                    }
                }
            }
        }
        return comparison;
    }

    static String told(Map<Figure, Double> figures) {
        return figures.entrySet().stream()
                .map(figure -> String.format(
                        Locale.ROOT,
                        "%s %,." + figure.getKey().decimals() + "f",
                        figure.getKey().title(),
                        figure.getValue()))
                .collect(Collectors.joining(", "));
    }
}

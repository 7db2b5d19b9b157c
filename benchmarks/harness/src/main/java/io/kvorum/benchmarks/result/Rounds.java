package io.kvorum.benchmarks.result;

import io.kvorum.benchmarks.server.Named;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Measures servers in turn, several times. The order rotates from round to round, so that a drift of the machine favours none of them.
 *
 * @param servers commands or running servers; one that occurs twice is measured twice in each round
 * @param progress receives a line for each result
 */
public record Rounds<S extends Named>(List<S> servers, Comparison results, PrintWriter progress) {
    /** A measurement that each server undergoes before any gets the next one. */
    public interface Step<S> {
        List<Trial.Result> measure(S server, int round) throws IOException, InterruptedException;
    }

    /** Begins a new comparison. */
    public Rounds(List<S> servers, PrintWriter progress) {
        this(
                servers,
                new Comparison(servers.stream().map(Named::name).distinct().toList()),
                progress);
    }

    /** Completes all rounds of each trial before the next one. */
    public static Comparison ofTrials(List<Trial> trials, List<ServerCommand> servers, int count, PrintWriter progress)
            throws IOException, InterruptedException {
        Rounds<ServerCommand> rounds = new Rounds<>(servers, progress);
        for (Trial trial : trials) {
            for (ServerCommand server : servers) {
                trial.prepare(server);
            }
            rounds.run(count, List.of((server, round) -> trial.measure(server, progress)));
        }
        return rounds.results;
    }

    /** Runs a round with the number 0, whose results are discarded. */
    public void warmUp(List<Step<S>> steps) throws IOException, InterruptedException {
        round(0, servers, steps);
    }

    /** Runs rounds with the numbers from 1, and returns all results so far. */
    public Comparison run(int count, List<Step<S>> steps) throws IOException, InterruptedException {
        List<S> order = new ArrayList<>(servers);
        for (int round = 1; round <= count; round++) {
            round(round, order, steps);
            Collections.rotate(order, 1);
        }
        return results;
    }

    private void round(int round, List<S> order, List<Step<S>> steps) throws IOException, InterruptedException {
        for (Step<S> step : steps) {
            for (S server : order) {
                for (Trial.Result result : step.measure(server, round)) {
                    String figures = result.figures().entrySet().stream()
                            .map(figure -> figure.getKey().title() + " "
                                    + figure.getKey().format(figure.getValue()))
                            .collect(Collectors.joining(", "));
                    progress.printf("%s round %d %s: %s%n", server.name(), round, result.workload(), figures);
                    if (round > 0) {
                        results.add(server.name(), result);
                    }
                }
            }
        }
    }
}

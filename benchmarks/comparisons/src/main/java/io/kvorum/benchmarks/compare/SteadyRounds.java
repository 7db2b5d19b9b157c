package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Rounds;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.io.IOException;
import java.util.List;

/**
 * Puts servers that run side by side under the same loads in turn.
 *
 * @param seconds per measurement
 */
record SteadyRounds(List<SteadyWorkload> workloads, Rounds<MeasuredServer> rounds, int count, double seconds) {
    static final String EMPTY_CALL = "empty call";
    static final String GROWN = "put1000grown";

    /** First stores what will be read, and warms up every server alike. */
    Comparison run(double warmup) throws IOException, InterruptedException {
        for (MeasuredServer server : rounds.servers()) {
            server.drive(Workload.rangeFill(), 10_001, 600);
        }
        rounds.warmUp(workloads.stream()
                .filter(workload -> !workload.name().equals(SteadyWorkload.BULK))
                .map(workload -> step(workload.name(), workload, warmup))
                .toList());
        return rounds.run(
                count,
                workloads.stream()
                        .map(workload -> step(workload.name(), workload, seconds))
                        .toList());
    }

    /** Stores many keys and measures the same puts again. One server after the other, because a full one pages out another. */
    void grow(SteadyWorkload puts, SteadyWorkload bulk) throws IOException, InterruptedException {
        for (MeasuredServer server : rounds.servers()) {
            if (!server.name().equals(EMPTY_CALL)) {
                Rounds<MeasuredServer> alone = new Rounds<>(List.of(server), rounds.results(), rounds.progress());
                alone.run(workloads.contains(puts) ? 0 : 1, List.of(step(puts.name(), puts, seconds)));
                alone.run(1, List.of(step(bulk.name(), bulk, seconds)));
                alone.run(count, List.of(step(GROWN, puts, seconds)));
            }
        }
    }

    private static Rounds.Step<MeasuredServer> step(String name, SteadyWorkload workload, double time) {
        return (server, round) -> workload.forEmptyCalls() || !server.name().equals(EMPTY_CALL)
                ? List.of(new Trial.Result(name, Figure.of(workload.load().on(server, time))))
                : List.of();
    }
}

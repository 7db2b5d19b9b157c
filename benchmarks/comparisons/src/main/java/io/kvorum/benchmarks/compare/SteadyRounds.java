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

    /** First stores what will be read, and warms up every server alike. */
    Comparison run(double warmup) throws IOException, InterruptedException {
        for (MeasuredServer server : rounds.servers()) {
            server.drive(Workload.rangeFill(), 10_001, 600);
        }
        rounds.warmUp(steps(warmup));
        return rounds.run(count, steps(seconds));
    }

    private List<Rounds.Step<MeasuredServer>> steps(double time) {
        return workloads.stream().map(workload -> step(workload, time)).toList();
    }

    private static Rounds.Step<MeasuredServer> step(SteadyWorkload workload, double time) {
        return (server, round) -> workload.forEmptyCalls() || !server.name().equals(EMPTY_CALL)
                ? List.of(new Trial.Result(
                        workload.name(), Figure.of(workload.load().on(server, time))))
                : List.of();
    }
}

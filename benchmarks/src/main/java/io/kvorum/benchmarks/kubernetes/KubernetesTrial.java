package io.kvorum.benchmarks.kubernetes;

import io.kvorum.benchmarks.profile.Profile;
import io.kvorum.benchmarks.profile.ServerCounters;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.DiskShares;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A short run of the Kubernetes workload, for the plug-in report. The servers' logs are kept in the directory
 * {@link ServerCommand#root}.
 *
 * @param compactionInterval in seconds; the updates last for three intervals
 */
public record KubernetesTrial(int nodes, double compactionInterval) implements Trial {
    @Override
    public String name() {
        return "kubernetes";
    }

    /** @throws IllegalStateException if a request fails or a result is wrong */
    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        Scenario scenario = new Scenario();
        scenario.nodes = nodes;
        scenario.compactionInterval = compactionInterval;
        scenario.seconds = 3 * compactionInterval;
        RunResult run = new RunResult(command.name());
        UpdateProfiler updates;
        try (StartedServer server = new StartedServer(command, command.root())) {
            updates = new UpdateProfiler(server.processes());
            server.processes().supervise(() -> {
                new LoadRun(scenario, server, run, progress).run(updates);
                if (run.get(Metric.FAILED_REQUESTS) > 0) {
                    run.addProblem((long) run.get(Metric.FAILED_REQUESTS) + " requests timed out or were refused");
                }
                if (!run.problems().isEmpty()) {
                    throw new IllegalStateException(String.join("; ", run.problems()));
                }
                return run;
            });
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        Map<Figure, Double> footprint = new EnumMap<>(Map.of(
                Figure.WRITTEN, run.get(Metric.WRITE_AMPLIFICATION),
                Figure.RESIDENT, run.get(Metric.RESIDENT),
                Figure.DISK, run.get(Metric.DISK)));
        updates.disk.map(Figure::of).ifPresent(footprint::putAll);
        return List.of(
                new Result("Kubernetes: pod updates", Map.of(Figure.RATE, run.get(Metric.POD_RATE))),
                new Result("Kubernetes: lease updates", Map.of(Figure.RATE, run.get(Metric.LEASE_RATE))),
                new Result("Kubernetes: all writes", Map.of(Figure.P99, run.get(Metric.WRITE_P99)), updates.profile),
                new Result("Kubernetes: slowest paged list", Map.of(Figure.TAKEN, run.get(Metric.SLOWEST_LIST))),
                new Result("Kubernetes: server", footprint));
    }

    /** The operations of the profile are the writes, which thus also bear the cost of the lists, watches and compactions. */
    private static final class UpdateProfiler implements LoadRun.UpdateListener {
        private final MeasuredServer server;
        private Optional<ServerCounters> before = Optional.empty();
        private Optional<Profile> profile = Optional.empty();
        private Optional<DiskShares> disk = Optional.empty();

        UpdateProfiler(MeasuredServer server) {
            this.server = server;
        }

        @Override
        public void begun() {
            before = Optional.of(ServerCounters.read(server));
        }

        @Override
        public void ended(long writes, double seconds) {
            profile = before.map(start ->
                    new Profile(writes, seconds, ServerCounters.read(server).since(start)));
            disk = Optional.of(DiskShares.of(server));
        }
    }
}

package io.kvorum.benchmarks.compare;

import com.google.common.base.Preconditions;
import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import io.kvorum.benchmarks.compare.FirstMinutes.Scenario;
import io.kvorum.benchmarks.compare.SettledClusters.Selectable;
import io.kvorum.benchmarks.growth.Session;
import io.kvorum.benchmarks.interfaces.Size;
import io.kvorum.benchmarks.interfaces.Timer;
import io.kvorum.benchmarks.interfaces.Turns;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Rounds;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.server.SlowSyncs;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Adds the rows that other benchmarks measure to the table of interfaces. A rate appears as its inverse, the time per request. */
record LoadRows(EtcdBenchmark tool, Turns turns, int rounds, PrintWriter progress) {
    static final long KEYS = 100_000;

    private static final double TURN_SECONDS = 4;
    private static final double SETTLE_SECONDS = 40;
    private static final double IDLE_SECONDS = 60;
    private static final Duration SLOW_SYNC = Duration.ofMillis(120);

    /** Runs workloads of {@code benchmarks/compare} on one member. */
    void steady(String api, List<ServerCommand> commands, String... names) throws IOException, InterruptedException {
        List<SteadyWorkload> workloads = SteadyWorkload.all(KEYS, false).stream()
                .filter(workload -> List.of(names).contains(workload.name()))
                .toList();
        try (Closer closer = Closer.create()) {
            double seconds = scaled(TURN_SECONDS);
            Rounds<MeasuredServer> servers = new Rounds<>(start(commands, closer), progress);
            add(api, new SteadyRounds(workloads, servers, rounds, seconds).run(2 * seconds));
        }
    }

    /** Measures members that have just started, under load and idle. */
    void young(List<ServerCommand> commands) throws IOException, InterruptedException {
        Trial trial = new FirstMinutes(tool, List.of(Scenario.ONE_CLIENT, Scenario.KEEP_ALIVES));
        add("young member", Rounds.ofTrials(List.of(trial), commands, rounds, progress));
        try (Closer closer = Closer.create()) {
            List<MeasuredServer> servers = start(commands, closer);
            // Kvorum warms itself up when it is first idle.
            Thread.sleep((long) (1e3 * scaled(SETTLE_SECONDS)));
            List<Double> before = servers.stream()
                    .map(server -> ProcessUsage.cpuSeconds(server.pids()))
                    .toList();
            Thread.sleep((long) (1e3 * scaled(IDLE_SECONDS)));
            for (int side = 0; side < servers.size(); side++) {
                double used = ProcessUsage.cpuSeconds(servers.get(side).pids()) - before.get(side);
                turns.timer("young member", Size.SMALL, side)
                        .add("idle, CPU time per second", used / scaled(IDLE_SECONDS));
            }
        }
    }

    void clusters(List<ServerCommand> commands) throws IOException, InterruptedException {
        add(
                "three members",
                new SettledClusters(tool, List.of(Selectable.PUTS, Selectable.ONE_CLIENT, Selectable.READS), progress)
                        .run(commands, List.of(SettledClusters.Network.PLAIN), rounds));
        try (Closer closer = Closer.create()) {
            List<MeasuredServer> servers = start(Lists.transform(commands, one -> one.withMembers(3)), closer);
            for (MeasuredServer server : servers) {
                turns.warmUp(server);
            }
            turns.cold("three members", Size.LARGE, servers, this::readsBesideSlowWrites);
        }
    }

    /** All members' syncs are slow, while 30 clients write and 200 linearizable reads arrive per second. */
    private void readsBesideSlowWrites(MeasuredServer server, Timer timer) throws Exception {
        try (Closer closer = Closer.create();
                LoadConnections readers = server.connect(3)) {
            for (long pid : server.pids()) {
                closer.register(new SlowSyncs(pid, SLOW_SYNC));
            }
            double seconds = scaled(2 * TURN_SECONDS);
            FutureTask<Measurement> writes =
                    new FutureTask<>(() -> server.drive(Workload.puts(30, 3, KEYS), Long.MAX_VALUE, seconds));
            new Thread(writes, "writers").start();
            Measurement reads = new Driver(readers, server.pids()).openLoop(Workload.gets(false, 3, 3), 200, seconds);
            Session.expect("failures", 0L, reads.failures() + writes.get().failures());
            timer.add("syncs of 120 ms: p99 of reads beside writes", reads.milliseconds(99) / 1e3);
            timer.add("syncs of 120 ms: p99 of those writes", writes.get().milliseconds(99) / 1e3);
        }
    }

    private void add(String api, Comparison results) {
        for (String workload : results.workloads()) {
            for (int side = 0; side < results.servers().size(); side++) {
                String server = results.servers().get(side);
                Preconditions.checkState(
                        results.rounds(workload, server, Figure.FAILURES).stream()
                                .allMatch(count -> count == 0),
                        "requests of '%s' have failed on %s",
                        workload,
                        server);
                Timer timer = turns.timer(api, Size.LARGE, side);
                results.rounds(workload, server, Figure.RATE).forEach(rate -> timer.add(workload, 1 / rate));
                results.rounds(workload, server, Figure.CPU)
                        .forEach(microseconds -> timer.add(workload + ", CPU time", microseconds / 1e6));
            }
        }
    }

    private static List<MeasuredServer> start(List<ServerCommand> commands, Closer closer) {
        return commands.stream()
                .map(command -> closer.register(command.start()))
                .toList();
    }

    private double scaled(double seconds) {
        return Math.max(0.2, seconds * tool.scale());
    }
}

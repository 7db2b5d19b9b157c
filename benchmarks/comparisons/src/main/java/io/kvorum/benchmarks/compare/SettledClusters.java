package io.kvorum.benchmarks.compare;

import com.google.common.collect.Collections2;
import com.google.common.collect.Maps;
import io.kvorum.benchmarks.compare.LoadGenerator.Load;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Rounds;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Measures clusters of three whose JIT compilers have finished. The clusters of all servers run side by side, get the same warm-up, and then
 * take turns in each workload of each round.
 *
 * @param selected the workloads to measure; the warm-up does not depend on them
 */
record SettledClusters(EtcdBenchmark tool, Collection<Selectable> selected, PrintWriter progress) {

    private static final int MEMBERS = 3;
    private static final List<Figure> RATES = List.of(Figure.RATE, Figure.P99, Figure.CPU, Figure.FAILURES);
    private static final List<Figure> LATENCIES = List.of(Figure.P50, Figure.P99, Figure.SLOWEST, Figure.FAILURES);

    /** Each needs clusters of its own. */
    enum Network {
        PLAIN,
        TLS,
        DELAYED
    }

    /** The workloads, with the titles of their rows. */
    enum Selectable {
        PUTS("puts, 300 clients"),
        ONE_CLIENT("puts, one client"),
        PACED_PUTS("200 puts per second"),
        READS("linearizable reads, 300 clients"),
        KEEP_ALIVES("keep-alives"),
        WATCHES("put to event, 10 watchers"),
        TLS_PUTS("puts, 300 clients, mutual TLS"),
        NEAR_READS("read at a follower, 2 ms between members"),
        FAR_READS("read at a follower, 40 ms between members");

        final String title;

        Selectable(String title) {
            this.title = title;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private record Row(Selectable workload, List<Figure> figures, Load load) implements Rounds.Step<MeasuredServer> {
        @Override
        public List<Trial.Result> measure(MeasuredServer server, int round) throws InterruptedException {
            return List.of(new Trial.Result(workload.title, Maps.filterKeys(load.on(server), figures::contains)));
        }
    }

    Comparison run(List<ServerCommand> servers, List<Network> networks, int rounds)
            throws InterruptedException, IOException {
        Comparison comparison =
                new Comparison(servers.stream().map(ServerCommand::name).toList());
        List<ServerCommand> clusters =
                servers.stream().map(server -> server.withMembers(MEMBERS)).toList();
        if (networks.contains(Network.PLAIN)) {
            List<Load> warmUp = List.of(
                    tool.puts(200_000, 300),
                    tool.puts(30_000, 3),
                    tool.keepAlives(60_000),
                    tool.reads(60_000),
                    watches(500, 30),
                    tool.puts(60_000, 300));
            measure(clusters, ServerCommand::start, warmUp, plainRows(), rounds, comparison);
        }
        if (networks.contains(Network.TLS)) {
            try (MutualTls tls = MutualTls.create(servers.get(0).root())) {
                List<Row> rows = List.of(new Row(Selectable.TLS_PUTS, RATES, tool.puts(40_000, 300)));
                measure(
                        clusters,
                        cluster -> tls.secure(cluster).start(),
                        List.of(tool.puts(260_000, 300)),
                        rows,
                        rounds,
                        comparison);
            }
        }
        if (networks.contains(Network.DELAYED)) {
            try (PeerDelay delay = new PeerDelay()) {
                List<Row> rows = List.of(
                        new Row(Selectable.NEAR_READS, LATENCIES, followerReads(delay, 2, 500)),
                        new Row(Selectable.FAR_READS, LATENCIES, followerReads(delay, 40, 50)));
                measure(clusters, delay::start, List.of(followerReads(delay, 0, 30_000)), rows, rounds, comparison);
            }
        }
        return comparison;
    }

    private List<Row> plainRows() {
        return List.of(
                new Row(
                        Selectable.PUTS,
                        List.of(Figure.RATE, Figure.P99, Figure.CPU, Figure.RESIDENT, Figure.FAILURES),
                        tool.puts(40_000, 300)),
                new Row(Selectable.ONE_CLIENT, RATES, tool.puts(2_000, 1)),
                new Row(Selectable.PACED_PUTS, LATENCIES, tool.pacedPuts(1_500, 200)),
                new Row(Selectable.READS, RATES, tool.reads(30_000)),
                new Row(Selectable.KEEP_ALIVES, RATES, tool.keepAlives(30_000)),
                new Row(Selectable.WATCHES, LATENCIES, watches(200, 4)));
    }

    private void measure(
            List<ServerCommand> clusters,
            Function<ServerCommand, MeasuredServer> start,
            List<Load> warmUp,
            List<Row> available,
            int rounds,
            Comparison comparison)
            throws InterruptedException, IOException {
        List<Rounds.Step<MeasuredServer>> rows =
                List.copyOf(Collections2.filter(available, row -> selected.contains(row.workload())));
        if (rows.isEmpty()) {
            return;
        }
        List<MeasuredServer> running = new ArrayList<>();
        try {
            for (ServerCommand cluster : clusters) {
                MeasuredServer server = start.apply(cluster);
                running.add(server);
                progress.println(server.name() + ": warming up");
                for (Load load : warmUp) {
                    load.on(server);
                }
            }
            Rounds<MeasuredServer> turns = new Rounds<>(running, comparison, progress);
            turns.warmUp(rows);
            turns.run(rounds, rows);
        } finally {
            // The data is discarded, and the last members of a cluster take seconds to stop gracefully.
            running.forEach(server -> server.members().forEach(MeasuredMember::kill));
            running.forEach(MeasuredServer::close);
        }
    }

    /** Uses the built-in generator, because etcd's program measures a watch only from the response to the put. */
    private Load watches(int putsPerSecond, double seconds) {
        return server -> Figure.of(
                SteadyWorkload.watch(10, 10, putsPerSecond).on(server, Math.max(0.5, seconds * tool.scale())));
    }

    private Load followerReads(PeerDelay delay, int roundTripMilliseconds, long count) {
        return server -> {
            MeasuredMember follower = server.otherThan(server.awaitLeader());
            delay.setRoundTrip(Duration.ofMillis(roundTripMilliseconds));
            try {
                return tool.readsAt(follower, count).on(server);
            } finally {
                delay.setRoundTrip(Duration.ZERO);
            }
        };
    }
}

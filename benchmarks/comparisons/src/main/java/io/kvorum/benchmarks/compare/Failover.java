package io.kvorum.benchmarks.compare;

import static io.kvorum.benchmarks.result.Table.number;

import com.google.common.base.Splitter;
import io.kvorum.benchmarks.load.PutTimeline;
import io.kvorum.benchmarks.load.PutTimeline.Put;
import io.kvorum.benchmarks.plot.LineCharts;
import io.kvorum.benchmarks.plot.LineCharts.Chart;
import io.kvorum.benchmarks.plot.LineCharts.Point;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Rounds;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.benchmarks.usage.MachineTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Measures the puts at the surviving members while the leader crashes or freezes. */
final class Failover implements Rounds.Step<MeasuredServer> {
    private static final long SECONDS_BEFORE = 1;
    private static final long MILLIS_AFTER = 200;
    private static final long WRITE_SECONDS_MAX = 60;
    private static final double PLOT_POINT_MILLIS = 20;

    private final long electionTimeoutMilliseconds;
    private final boolean freeze;
    private final long observedMillisMin;
    private final Map<String, List<Round>> results = new LinkedHashMap<>();

    /**
     * One failure of the leader.
     *
     * @param milliseconds from the failure until a put that was sent afterwards succeeded
     * @param puts completes later than the round if puts hang until their timeout
     */
    record Round(double milliseconds, double stolenPercent, CompletableFuture<List<Put>> puts) {

        long failedPuts() {
            return puts.join().stream().filter(put -> !put.succeeded()).count();
        }

        double slowestPut() {
            return puts.join().stream().mapToDouble(Put::latency).max().orElseThrow();
        }
    }

    /**
     * @param freeze whether the leader gets SIGSTOP, and is killed only after the measurement
     * @param plotted whether puts continue for two election timeouts, so that the servers' lines have the same length
     */
    Failover(long electionTimeoutMilliseconds, boolean freeze, boolean plotted) {
        this.electionTimeoutMilliseconds = electionTimeoutMilliseconds;
        this.freeze = freeze;
        this.observedMillisMin = plotted ? 2 * electionTimeoutMilliseconds : 0;
    }

    @Override
    public List<Trial.Result> measure(MeasuredServer server, int number) throws InterruptedException, IOException {
        Round round = round(server);
        return List.of(new Trial.Result(
                "failover", Map.of(Figure.TAKEN, round.milliseconds / 1e3, Figure.STOLEN, round.stolenPercent)));
    }

    /** Makes the leader fail under load, and restarts it when writes have resumed. */
    Round round(MeasuredServer server) throws InterruptedException, IOException {
        // This round must not kill a member at which earlier puts still wait.
        results.getOrDefault(server.name(), List.of())
                .forEach(earlier -> earlier.puts().join());
        MeasuredMember leader = server.awaitLeader();
        MachineTime before = MachineTime.now();
        PutTimeline timeline = new PutTimeline(server.addressesExcept(leader));
        double pause;
        CompletableFuture<List<Put>> puts;
        try {
            pause = measurePause(leader, timeline);
        } finally {
            puts = timeline.stop();
            leader.stop(true);
        }
        Round round = new Round(pause, MachineTime.now().stolenShareSince(before) * 100, puts);
        add(server.name(), round);
        leader.start();
        server.awaitRead(leader);
        return round;
    }

    private double measurePause(MeasuredMember leader, PutTimeline timeline) throws InterruptedException, IOException {
        TimeUnit.SECONDS.sleep(SECONDS_BEFORE);
        double failed = timeline.now();
        if (freeze) {
            ProgramRun.outputOf(List.of("sh", "-c", "kill -STOP " + leader.pid()));
        } else {
            leader.kill();
        }
        try {
            double pause = timeline.nextSuccess()
                            .get(WRITE_SECONDS_MAX, TimeUnit.SECONDS)
                            .completed()
                    - failed;
            TimeUnit.MILLISECONDS.sleep(Math.max(MILLIS_AFTER, observedMillisMin - (long) pause));
            return pause;
        } catch (ExecutionException | TimeoutException never) {
            throw new IllegalStateException(
                    "no write within " + WRITE_SECONDS_MAX + " s after the leader failed", never);
        }
    }

    void add(String server, Round round) {
        results.computeIfAbsent(server, name -> new ArrayList<>()).add(round);
    }

    /** A table in Markdown: one line per server. */
    String table() {
        String headings = "server|" + (freeze ? "freezes" : "kills")
                + " of the leader|median ms|p90 ms|longest ms|median in election timeouts|stolen|slowest put, median ms|failed puts";
        Table table = Table.of("", Splitter.on('|').splitToList(headings));
        results.forEach((server, rounds) -> {
            double[] sorted =
                    rounds.stream().mapToDouble(Round::milliseconds).sorted().toArray();
            double median = Comparison.median(rounds, Round::milliseconds);
            long failed = rounds.stream().mapToLong(Round::failedPuts).sum();
            long puts = rounds.stream()
                    .mapToLong(round -> round.puts().join().size())
                    .sum();
            table.add(
                    server,
                    rounds.size(),
                    number(median, 0),
                    number(sorted[(int) Math.ceil(sorted.length * 0.9) - 1], 0),
                    number(sorted[sorted.length - 1], 0),
                    number(median / electionTimeoutMilliseconds, 2),
                    number(Comparison.median(rounds, Round::stolenPercent), 0) + " %",
                    number(Comparison.median(rounds, Round::slowestPut), 0),
                    number(failed, 0) + " of " + number(puts, 0));
        });
        return table.markdown();
    }

    /** Plots each server's median round, by the time at which the puts were sent. */
    String svg() {
        List<List<Point>> latencies = new ArrayList<>();
        List<List<Point>> failures = new ArrayList<>();
        for (List<Round> rounds : results.values()) {
            Round median = rounds.stream()
                    .sorted(Comparator.comparingDouble(Round::milliseconds))
                    .toList()
                    .get(rounds.size() / 2);
            Map<Double, Double> slowest = new TreeMap<>();
            Map<Double, Double> failedSoFar = new TreeMap<>();
            double failed = 0;
            for (Put put : median.puts().join()) {
                double seconds = Math.ceil(put.sent() / PLOT_POINT_MILLIS) * PLOT_POINT_MILLIS / 1e3;
                failed += put.succeeded() ? 0 : 1;
                slowest.merge(seconds, put.latency(), Math::max);
                failedSoFar.put(seconds, failed);
            }
            latencies.add(points(slowest));
            failures.add(points(failedSoFar));
        }
        String title =
                "put latency in ms; the leader " + (freeze ? "freezes" : "crashes") + " at " + SECONDS_BEFORE + " s";
        return LineCharts.svg(
                List.copyOf(results.keySet()),
                List.of(new Chart(title, latencies), new Chart("failed puts, cumulative", failures)));
    }

    private static List<Point> points(Map<Double, Double> bySeconds) {
        return bySeconds.entrySet().stream()
                .map(point -> new Point(point.getKey(), point.getValue()))
                .toList();
    }
}

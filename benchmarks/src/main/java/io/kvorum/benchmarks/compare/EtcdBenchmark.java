package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.benchmarks.usage.Usage;
import io.kvorum.benchmarks.usage.UsageMeter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** Runs etcd's {@code benchmark} program, whose clients use grpc-go and call all members in turn. Puts are spread over {@code keys} keys. */
record EtcdBenchmark(String program, long keys) implements LoadGenerator {
    private static final String VALUE_SIZE = "--val-size=" + Workload.VALUE_BYTES;

    @Override
    public Map<Figure, Double> puts(MeasuredServer server, long count, int clients, int connections) {
        return run(
                server,
                count,
                "put",
                "--total=" + count,
                "--clients=" + clients,
                "--conns=" + connections,
                "--key-size=8",
                "--key-space-size=" + keys,
                VALUE_SIZE);
    }

    /** From enough clients that a slow put does not delay the next ones. */
    Map<Figure, Double> pacedPuts(MeasuredServer server, long count, int perSecond) {
        return run(
                server,
                count,
                "put",
                "--total=" + count,
                "--rate=" + perSecond,
                "--clients=30",
                "--conns=3",
                "--key-size=8",
                "--key-space-size=" + keys,
                VALUE_SIZE);
    }

    /** Linearizable reads of one key at the given members. */
    Map<Figure, Double> reads(
            MeasuredServer server, List<MeasuredMember> at, long count, int clients, int connections) {
        return run(
                server,
                at,
                count,
                "range",
                "key",
                "--total=" + count,
                "--clients=" + clients,
                "--conns=" + connections);
    }

    @Override
    public Map<Figure, Double> keepAlives(MeasuredServer server, long count) {
        return run(server, count, "lease-keepalive", "--total=" + count, "--clients=100", "--conns=10");
    }

    @Override
    public Map<Figure, Double> watches(MeasuredServer server, long puts) {
        return run(
                server,
                puts * WATCHERS,
                "watch-latency",
                "--put-total=" + puts,
                "--put-rate=" + WATCHED_PUTS_PER_SECOND,
                "--streams=" + WATCH_STREAMS,
                "--watchers-per-stream=" + WATCHERS / WATCH_STREAMS,
                "--clients=" + WATCH_STREAMS,
                "--conns=" + WATCH_STREAMS,
                VALUE_SIZE);
    }

    private Map<Figure, Double> run(MeasuredServer server, long operations, String... arguments) {
        return run(server, server.members(), operations, arguments);
    }

    private Map<Figure, Double> run(
            MeasuredServer server, List<MeasuredMember> at, long operations, String... arguments) {
        List<String> command = new ArrayList<>(List.of(program, "--precise"));
        command.addAll(connectionFlags(at.stream().map(MeasuredMember::address).toList()));
        command.addAll(List.of(arguments));
        try {
            UsageMeter meter = new UsageMeter(server.pids());
            String output = ProgramRun.outputOf(command);
            Usage usage = meter.soFar();
            Map<Figure, Double> figures = parse(output);
            figures.put(Figure.CPU, usage.cpuSeconds() * 1e6 / (operations - figures.get(Figure.FAILURES)));
            figures.put(Figure.RESIDENT, Figure.mebibytes(usage.residentBytes()));
            figures.put(Figure.OTHERS, usage.othersShare() * 100);
            return figures;
        } catch (IOException failure) {
            throw new UncheckedIOException("--etcd-benchmark failed: " + failure.getMessage(), failure);
        }
    }

    private static List<String> connectionFlags(List<ClientAddress> members) {
        String endpoints = members.stream()
                .map(member -> (member.tls() ? "https" : "http") + "://127.0.0.1:" + member.port())
                .collect(Collectors.joining(",", "--endpoints=", ""));
        ClientAddress first = members.get(0);
        if (first.tls() && first.credentials().isEmpty()) {
            // Without a CA bundle, the program would retry its connections forever.
            throw new IllegalArgumentException("with --etcd-benchmark, a server with TLS needs --client-cert-auth");
        }
        return first.credentials()
                .map(files -> List.of(
                        endpoints,
                        "--cacert=" + files.caBundle(),
                        "--cert=" + files.certificate(),
                        "--key=" + files.key()))
                .orElse(List.of(endpoints));
    }

    /** Reads the last report in the output; {@code watch-latency} first prints one for its puts. */
    static Map<Figure, Double> parse(String output) {
        String report = output.substring(Math.max(0, output.lastIndexOf("Summary:")));
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.put(
                Figure.RATE,
                numbers(report, "Requests/sec:\\s(\\S+)")
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException(
                                "--etcd-benchmark reported no successful request:\n" + report)));
        figures.put(Figure.FAILURES, numbers(report, "\\[(\\d+)]\\s").sum());
        // The program omits a percentile that is zero or has too few samples.
        Map.of(Figure.P50, "50% in", Figure.P99, "99% in", Figure.SLOWEST, "Slowest:")
                .forEach((figure, label) -> numbers(report, label + "\\s(\\S+) secs")
                        .forEach(seconds -> figures.put(figure, seconds * 1e3)));
        return figures;
    }

    private static DoubleStream numbers(String report, String lineStart) {
        return Pattern.compile("(?m)^ +" + lineStart)
                .matcher(report)
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)));
    }
}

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
record EtcdBenchmark(String program, long keys, double scale) implements LoadGenerator {
    private static final String VALUE_SIZE = " --val-size=" + Workload.VALUE_BYTES;

    @Override
    public Load puts(long count, int clients) {
        return calls(putCommand(), count, clients);
    }

    /** From enough clients that a slow put does not delay the next ones. */
    Load pacedPuts(long count, int perSecond) {
        return calls(putCommand() + " --rate=" + perSecond, count, 30);
    }

    private String putCommand() {
        return "put --key-size=8 --key-space-size=" + keys + VALUE_SIZE;
    }

    /** Linearizable reads of one key from 300 clients. */
    Load reads(long count) {
        return calls("range key", count, 300);
    }

    /** The same from one client of one member. */
    Load readsAt(MeasuredMember member, long count) {
        return server -> run(server, List.of(member.address()), scaled(count), "range key" + totals(count, 1));
    }

    @Override
    public Load keepAlives(long count) {
        return calls("lease-keepalive", count, 100);
    }

    @Override
    public Load watches(long puts) {
        String arguments =
                "watch-latency --put-total=%s --put-rate=%s --watchers-per-stream=%s --streams=%s --clients=%4$s --conns=%4$s"
                        .formatted(scaled(puts), WATCHED_PUTS_PER_SECOND, WATCHERS / WATCH_STREAMS, WATCH_STREAMS);
        return server -> run(server, server.addresses(), scaled(puts) * WATCHERS, arguments + VALUE_SIZE);
    }

    private Load calls(String command, long count, int clients) {
        return server -> run(server, server.addresses(), scaled(count), command + totals(count, clients));
    }

    private String totals(long count, int clients) {
        return " --total=" + scaled(count) + " --clients=" + clients + " --conns=" + Math.max(1, clients / 10);
    }

    private Map<Figure, Double> run(MeasuredServer server, List<ClientAddress> at, long operations, String arguments) {
        List<String> command = new ArrayList<>(List.of(program, "--precise"));
        command.addAll(connectionFlags(at));
        command.addAll(List.of(arguments.split(" ")));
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

package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.profile.WarmUp;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Rounds;
import io.kvorum.benchmarks.result.Trial.Result;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The CPU time of each thread of a warm member that has the threads of a large machine. A smaller machine cannot reach that member's rate,
 * but shows what limits it: the busiest thread, and the collector's pauses. A server that is not a JVM gets only its total.
 */
record ThreadTimes(long keys, double seconds) {
    /** Threads with a smaller share of the CPU time are not listed. */
    private static final double SHARE_MIN = 0.02;

    private static final Pattern THREAD = Pattern.compile("(?m)^\"([^\"]+)\".* cpu=(\\d+[.,]\\d+)ms");
    private static final Pattern PAUSE = Pattern.compile("(?m) Pause .* (\\d+[.,]\\d+)ms$");
    private static final Pattern COLLECTOR = Pattern.compile("\\[gc *] Using ");

    /** Their work ends when the member has settled, is counted as pauses, or runs beside the requests. */
    private static final Pattern JVM_THREAD = Pattern.compile("C[12] Compiler.*|VM Thread|GC Thread.*|G1 .*");

    /** Makes a JVM see this many cores, and log its collections. */
    static ServerCommand onCores(ServerCommand command, int cores) {
        return command.withJavaOptions("-XX:ActiveProcessorCount=" + cores + " -Xlog:gc:stdout " + WarmUp.JAVA_OPTION);
    }

    /** Measures the servers in turn. They must have been started {@link #onCores}. */
    Comparison run(List<MeasuredServer> servers, boolean warmUp, int rounds, PrintWriter progress)
            throws IOException, InterruptedException {
        Workload puts = Workload.puts(1000, 100, keys);
        Workload single = Workload.puts(1, 1, keys);
        Workload pods = Workload.podFill(12_000);
        Workload largePods = Workload.podFill(30_000);
        for (MeasuredServer server : servers) {
            (warmUp ? WarmUp.FULL : WarmUp.NONE).run(server, "", () -> {
                server.drive(puts, Long.MAX_VALUE, 6);
                server.drive(pods, Long.MAX_VALUE, 3);
                server.drive(largePods, Long.MAX_VALUE, 2);
                server.drive(single, Long.MAX_VALUE, 1);
            });
        }
        List<Rounds.Step<MeasuredServer>> steps = List.of(
                (server, round) -> measure("put", puts, server),
                (server, round) -> measure("12 kB put", pods, server),
                (server, round) -> measure("30 kB put", largePods, server),
                (server, round) -> List.of(total("put, one client", server.drive(single, Long.MAX_VALUE, seconds))));
        return new Rounds<>(servers, progress).run(rounds, steps);
    }

    private List<Result> measure(String name, Workload workload, MeasuredServer server)
            throws IOException, InterruptedException {
        MeasuredMember member = server.members().get(0);
        // The signal with which jcmd attaches would end any other program.
        if (!COLLECTOR.matcher(member.log()).find()) {
            return List.of(total(name, server.drive(workload, Long.MAX_VALUE, seconds)));
        }
        Map<String, Double> before = cpuMillis(server);
        int logged = member.log().length();
        Measurement measured = server.drive(workload, Long.MAX_VALUE, seconds);
        DoubleSummaryStatistics pauses = pauseMillis(member.log().substring(logged));
        double scale = 1e3 / measured.operations();

        double busiest = 0;
        Map<String, Double> pools = new TreeMap<>();
        for (Map.Entry<String, Double> thread : cpuMillis(server).entrySet()) {
            double micros = scale * (thread.getValue() - before.getOrDefault(thread.getKey(), 0.0));
            pools.merge(thread.getKey().replaceAll("[\\d-]+$", ""), micros, Double::sum);
            busiest = JVM_THREAD.matcher(thread.getKey()).matches() ? busiest : Math.max(busiest, micros);
        }
        Map<Figure, Double> figures = new EnumMap<>(total(name, measured).figures());
        figures.put(Figure.BUSIEST_THREAD, busiest);
        figures.put(Figure.PAUSES, scale * pauses.getSum());
        figures.put(Figure.LONGEST_PAUSE, Math.max(0, pauses.getMax()));
        figures.put(Figure.COMPUTED_RATE, 1e6 / (busiest + scale * pauses.getSum()));
        List<Result> results = new ArrayList<>(List.of(new Result(name, figures)));
        pools.forEach((pool, micros) -> {
            if (micros >= SHARE_MIN * measured.cpuMicroseconds()) {
                results.add(new Result(name + ", " + pool, Map.of(Figure.CPU, micros)));
            }
        });
        return results;
    }

    private static Result total(String name, Measurement measured) {
        return new Result(
                name, Figure.of(measured, Figure.RATE, Figure.P50, Figure.CPU, Figure.RESIDENT, Figure.OTHERS));
    }

    static DoubleSummaryStatistics pauseMillis(String log) {
        return PAUSE.matcher(log)
                .results()
                .mapToDouble(pause -> number(pause.group(1)))
                .summaryStatistics();
    }

    /** Linux shortens thread names to 15 characters, so the JVM is asked. */
    private static Map<String, Double> cpuMillis(MeasuredServer server) throws IOException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        return THREAD.matcher(ProgramRun.outputOf(
                        List.of(jcmd.toString(), "" + server.pids().get(0), "Thread.print")))
                .results()
                .collect(Collectors.toMap(row -> row.group(1), row -> number(row.group(2)), Double::sum));
    }

    /** The JVM uses the locale's decimal separator. */
    private static double number(String text) {
        return Double.parseDouble(text.replace(',', '.'));
    }
}

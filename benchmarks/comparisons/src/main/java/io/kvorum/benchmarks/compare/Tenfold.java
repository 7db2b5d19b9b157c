package io.kvorum.benchmarks.compare;

import com.google.common.base.Preconditions;
import io.kvorum.benchmarks.growth.GrowthTable;
import io.kvorum.benchmarks.growth.Operation;
import io.kvorum.benchmarks.growth.Session;
import io.kvorum.benchmarks.growth.Stopwatch;
import io.kvorum.benchmarks.growth.Stopwatch.Timing;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures operations at their usual size and at ten times that size, on warm servers that take turns.
 *
 * @param names the operations to run, or {@link #ALL}
 * @param scale multiplies all sizes and durations
 */
record Tenfold(List<String> names, double scale, PrintWriter progress) {
    static final String ALL = "all";

    private static final String DUE_LEASES = "due-leases";
    private static final int USUAL_DUE_LEASES = 500;
    private static final int WARM_UP_CALLS = 60_000;
    private static final int WARM_UP_SINGLE_PUTS = 5_000;
    private static final double EXPIRY_SECONDS_MAX = 120;

    /** An operation that takes less is run again. */
    private static final double RUN_SECONDS = 1.5;

    private static final double WARM_UP_SECONDS = 3;
    private static final double REPEAT_SECONDS = 0.5;

    /** What {@code --tenfold} takes. */
    static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.concat(Stream.of(ALL), operationNames()).iterator();
        }
    }

    /** Prints the table. If an operation fails on a server, the others still run, and this method throws at the end. */
    void run(List<MeasuredServer> servers, PrintStream out) throws InterruptedException {
        for (MeasuredServer server : servers) {
            progress.println(server.name() + ": warming up");
            server.drive(Workload.puts(300, 30, 1_000), scaled(WARM_UP_CALLS), 60);
            server.drive(Workload.puts(1, 1, 1_000), scaled(WARM_UP_SINGLE_PUTS), 60);
            server.drive(Workload.gets(false, 300, 30), scaled(WARM_UP_CALLS), 60);
        }
        GrowthTable table =
                new GrowthTable(servers.stream().map(MeasuredServer::name).toList());
        List<String> failures = new ArrayList<>();
        for (String name : operationNames()
                .filter(one -> names.contains(ALL) || names.contains(one))
                .toList()) {
            // All warm-ups come first. Otherwise the first server shares the cores with the load generator's JIT
            // compiler.
            List<MeasuredServer> warm = new ArrayList<>();
            for (MeasuredServer server : servers) {
                Operation operation = operation(name, server);
                int size = scaled(operation.usualSize());
                if (attempt(name, server, failures, () -> timings(operation, server, size, WARM_UP_SECONDS))) {
                    warm.add(server);
                }
            }
            for (MeasuredServer server : warm) {
                long begun = System.nanoTime();
                if (attempt(name, server, failures, () -> measure(operation(name, server), server, table))) {
                    progress.printf("%s %s: done in %.0f s%n", server.name(), name, (System.nanoTime() - begun) / 1e9);
                }
            }
        }
        out.print(table.markdown());
        Preconditions.checkState(failures.isEmpty(), "these operations failed, as described above: %s", failures);
    }

    /** Returns whether the action succeeded, and otherwise reports its failure and adds it to the list. */
    private boolean attempt(String name, MeasuredServer server, List<String> failures, Stopwatch.Action action)
            throws InterruptedException {
        try {
            action.run();
            return true;
        } catch (RuntimeException failure) {
            progress.printf("%s %s: %s%n%s%n", server.name(), name, failure, server.logEnds());
            failures.add(name + " on " + server.name());
            return false;
        }
    }

    private void measure(Operation operation, MeasuredServer server, GrowthTable table) throws InterruptedException {
        int size = scaled(operation.usualSize());
        Map<String, Timing> usual = timings(operation, server, size, RUN_SECONDS);
        table.add(server.name(), size, usual, 10 * size, timings(operation, server, 10 * size, RUN_SECONDS));
    }

    private Map<String, Timing> timings(Operation operation, MeasuredServer server, int size, double seconds)
            throws InterruptedException {
        Stopwatch stopwatch = new Stopwatch(server.pids(), REPEAT_SECONDS * scale);
        long end = System.nanoTime() + (long) (seconds * scale * 1e9);
        do {
            try (Session session = new Session(server::connect, stopwatch)) {
                operation.steps().run(session, size);
            }
        } while (System.nanoTime() < end);
        return stopwatch.timings();
    }

    private static Stream<String> operationNames() {
        return Stream.concat(Stream.of(DUE_LEASES), Operation.ALL.stream().map(Operation::name));
    }

    private static Operation operation(String name, MeasuredServer server) {
        return Operation.ALL.stream()
                .filter(operation -> operation.name().equals(name))
                .findFirst()
                .orElse(new Operation(DUE_LEASES, USUAL_DUE_LEASES, (session, count) -> {
                    DueLeases.Expiry expiry = DueLeases.grant(server, count).awaitExpiry(EXPIRY_SECONDS_MAX);
                    Preconditions.checkState(expiry.left() == 0, "%s leases have not expired", expiry.left());
                    session.stopwatch()
                            .add(
                                    "expire N leases that are due together",
                                    List.of(expiry.seconds()),
                                    expiry.puts().usage().cpuSeconds());
                }));
    }

    private int scaled(int count) {
        return (int) Math.max(1, Math.round(count * scale));
    }
}

package io.kvorum.benchmarks.performance;

import io.kvorum.benchmarks.compare.Figure;
import io.kvorum.benchmarks.compare.Trial;
import io.kvorum.benchmarks.profile.ServerCounters;
import io.kvorum.benchmarks.server.DiskShares;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Runs workloads on a new server with a {@link ClientPool}, and then measures the server's footprint and restart times. */
abstract class PooledTrial implements Trial {
    private static final int CONNECTIONS = 6;

    private final String title;

    PooledTrial(String title) {
        this.title = title;
    }

    abstract List<Result> run(ClientPool clients) throws InterruptedException;

    @Override
    public final List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        try (MeasuredServer server = command.start()) {
            List<Result> results = new ArrayList<>();
            Map<Figure, Double> after = new EnumMap<>(Figure.class);
            try (ClientPool clients =
                    new ClientPool(server.connect(CONNECTIONS), server.pids(), () -> ServerCounters.read(server))) {
                long before = writtenToDisk(server);
                results.addAll(server.supervise(() -> run(clients)));
                if (ProcessUsage.HAS_PROC) {
                    after.put(Figure.WRITTEN, (double) (writtenToDisk(server) - before) / clients.writtenBytes());
                }
            }
            long resident = server.pids().stream()
                    .mapToLong(ProcessUsage::residentBytes)
                    .sum();
            after.put(Figure.RESIDENT, Figure.mebibytes(resident));
            after.put(Figure.DISK, Figure.mebibytes(server.diskBytes()));
            after.putAll(Figure.of(DiskShares.of(server)));
            after.put(Figure.RECOVERY, server.secondsToRestart(true));
            after.put(Figure.RESTART, server.secondsToRestart(false));
            results.add(new Result(title + ": server", after));
            return results;
        }
    }

    private static long writtenToDisk(MeasuredServer server) {
        return ProcessUsage.HAS_PROC
                ? server.pids().stream().mapToLong(ProcessUsage::writtenBytes).sum()
                : 0;
    }

    final Result result(String part, ClientPool.Run run) {
        return new Result(
                title + part,
                Figure.of(run.measured(), Figure.RATE, Figure.P50, Figure.P99),
                Optional.of(run.profile()));
    }

    /** Lets operations start for this long from now. At least one starts, so that there is always a measurement. */
    static LongPredicate during(double seconds) {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        return number -> number == 0 || System.nanoTime() < end;
    }
}

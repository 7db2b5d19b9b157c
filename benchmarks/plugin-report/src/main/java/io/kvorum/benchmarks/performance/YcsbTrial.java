package io.kvorum.benchmarks.performance;

import io.kvorum.benchmarks.profile.Profile;
import io.kvorum.benchmarks.profile.ServerCounters;
import io.kvorum.benchmarks.profile.WarmUp;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.DiskShares;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/**
 * Loads the records, runs YCSB's core workloads on them, deletes some, compacts the history, and restarts the server.
 *
 * @param seconds the duration of each workload
 * @param warmUp if it is skipped, the workloads do not wait for their flushes either
 */
record YcsbTrial(int records, double seconds, WarmUp warmUp) implements Trial {
    /** Several times the member's default row cache, which would otherwise serve nearly all reads. */
    static final int DEFAULT_RECORDS = 120_000;

    /** The other records are loaded in transactions, which is several times faster. */
    private static final int SINGLE_INSERTS_MAX = 20_000;

    private static final int CONNECTIONS = 6;
    private static final int RECORDS_PER_TRANSACTION = 100;

    /** A pass of the warm-up has this share of the duration and of the records, which by default still exceed the row cache. */
    private static final double WARM_UP_SHARE = 0.25;

    private static final int READS_AFTER_COMPACTION = 1_000;

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        try (MeasuredServer server = command.start()) {
            List<Result> results = new ArrayList<>();
            Map<Figure, Double> after = new EnumMap<>(Figure.class);
            try (ClientPool clients =
                    new ClientPool(server.connect(CONNECTIONS), server.pids(), () -> ServerCounters.read(server))) {
                YcsbTrial pass =
                        new YcsbTrial((int) Math.ceil(WARM_UP_SHARE * records), WARM_UP_SHARE * seconds, WarmUp.NONE);
                server.supervise(() -> {
                    warmUp.run(server, YcsbRecords.PREFIX, () -> pass.run(clients));
                    long written = server.writtenBytes();
                    long data = clients.writtenBytes();
                    results.addAll(run(clients));
                    if (ProcessUsage.HAS_PROC) {
                        after.put(
                                Figure.WRITTEN,
                                (double) (server.writtenBytes() - written) / (clients.writtenBytes() - data));
                    }
                    return results;
                });
            }
            after.putAll(Figure.memory(server.pids()));
            after.put(Figure.DISK, Figure.mebibytes(server.diskBytes()));
            after.putAll(Figure.of(DiskShares.of(server)));
            after.put(Figure.RECOVERY, server.secondsToRestart(true));
            after.put(Figure.RESTART, server.secondsToRestart(false));
            results.add(new Result("YCSB: server", after));
            return results;
        }
    }

    List<Result> run(ClientPool clients) throws InterruptedException {
        YcsbRecords table = new YcsbRecords(clients, records);
        List<Result> results = new ArrayList<>(load(clients, table));
        for (YcsbWorkload workload : YcsbWorkload.CORE) {
            results.add(
                    perRequest(workload.name(), charged(clients, during(seconds), n -> workload.execute(table, n))));
        }
        LongPredicate deletes = during(seconds / 2).and(n -> n * YcsbRecords.DELETION_STRIDE < records);
        results.add(perRequest("deletions", charged(clients, deletes, n -> table.delete((int) n))));
        // The response to a compaction already waits for its flush.
        results.add(perRow("compaction", table.obsoleteRows(), clients.run(n -> n == 0, n -> clients.compact())));
        clients.run(n -> n < Math.min(records, READS_AFTER_COMPACTION), n -> table.readKept());
        return results;
    }

    private List<Result> load(ClientPool clients, YcsbRecords table) throws InterruptedException {
        int single = Math.min(records, SINGLE_INSERTS_MAX);
        Result first = perRequest("load", charged(clients, n -> n < single, n -> table.insert()));
        int rest = records - single;
        if (rest == 0) {
            return List.of(first);
        }
        ClientPool.Run bulk = charged(
                clients,
                n -> n * RECORDS_PER_TRANSACTION < rest,
                n -> table.insert((int) Math.min(RECORDS_PER_TRANSACTION, rest - n * RECORDS_PER_TRANSACTION)));
        return List.of(first, perRow("bulk load", rest, bulk));
    }

    private ClientPool.Run charged(ClientPool clients, LongPredicate continues, LongConsumer operation)
            throws InterruptedException {
        return clients.run(continues, operation, !warmUp.isSkipped());
    }

    private static Result perRequest(String workload, ClientPool.Run run) {
        return new Result(
                "YCSB " + workload, Figure.of(run.measured(), Figure.P50, Figure.P99), Optional.of(run.profile()));
    }

    /** Lets operations start for this long from now. At least one starts, so that there is always a measurement. */
    private static LongPredicate during(double seconds) {
        long end = System.nanoTime() + (long) (seconds * 1e9);
        return number -> number == 0 || System.nanoTime() < end;
    }

    /** Counts each row as an operation, instead of each request. */
    private static Result perRow(String workload, long rows, ClientPool.Run run) {
        Profile profile =
                new Profile(rows, run.profile().seconds(), run.profile().used());
        return new Result("YCSB " + workload, Map.of(Figure.TAKEN, profile.seconds()), Optional.of(profile));
    }

    /** For each server that measured it, how much of the read-only workload its row cache hid from the storage. */
    List<String> findings(Comparison results) {
        List<String> shares = new ArrayList<>();
        for (String server : results.servers()) {
            results.totalProfile("YCSB C", server)
                    .filter(profile -> Double.isFinite(profile.storageReadPercent()))
                    .ifPresent(profile -> shares.add(String.format(
                            Locale.ROOT,
                            "%.0f %% on %s (row cache: %,.1f MiB)",
                            profile.storageReadPercent(),
                            server,
                            Figure.mebibytes((long) profile.rowCacheBytes()))));
        }
        return shares.isEmpty()
                ? List.of()
                : List.of(String.format(
                        Locale.ROOT,
                        "YCSB's records take %,.1f MiB. The share of the reads in YCSB C that reached the storage was %s. The member's row cache served the others.",
                        Figure.mebibytes((long) records * YcsbRecords.VALUE_BYTES),
                        String.join(", ", shares)));
    }
}

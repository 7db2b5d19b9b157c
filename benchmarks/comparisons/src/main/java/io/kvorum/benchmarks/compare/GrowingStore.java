package io.kvorum.benchmarks.compare;

import static io.kvorum.benchmarks.result.Figure.mebibytes;

import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.JvmLogs;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Grows a store. At each size, measures several workloads, memory and disk usage, crash recovery and restart.
 *
 * @param sizes numbers of keys, ascending
 * @param seconds the duration of each workload
 */
record GrowingStore(List<Long> sizes, double seconds) implements Trial {
    private static final int FILL_SECONDS_MAX = 7200;
    private static final int RANGE_KEYS = 10_000;

    /** The number of keys that the put workloads write, the same at each store size. */
    private static final int PUT_KEYS = 100_000;

    /** Startup time depends on the writes since the last checkpoint, so the slowest of several restarts is reported. */
    private static final int RESTARTS = 3;

    /**
     * Scattered puts run this many times longer than other workloads, to get close to a large store's next checkpoint.
     */
    private static final int SCATTERED_DURATION_FACTOR = 6;

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws IOException, InterruptedException {
        try (JvmLogs logs = new JvmLogs();
                MeasuredServer server = logs.enable(command).start()) {
            return measure(server, logs);
        }
    }

    private List<Result> measure(MeasuredServer server, JvmLogs logs) throws IOException, InterruptedException {
        server.drive(Workload.rangeFill(), RANGE_KEYS + 1L, FILL_SECONDS_MAX);
        List<Result> results = new ArrayList<>();
        long stored = 0;
        double firstRate = 0;
        for (long size : sizes) {
            long batches = Workload.batchesFor(size - stored);
            String suffix = label(size);
            results.add(new Result(
                    "fill" + suffix, drive(server, logs, Workload.batchFill(stored, size), batches, FILL_SECONDS_MAX)));
            stored = size;
            results.add(new Result("get1000" + suffix, load(server, logs, Workload.bulkGets(1000, 100, size))));
            results.add(new Result("range10000" + suffix, load(server, logs, Workload.ranges(8, 4))));
            Map<Figure, Double> puts = load(server, logs, Workload.puts(1000, 100, PUT_KEYS));
            double rate = Objects.requireNonNull(puts.get(Figure.RATE));
            if (firstRate > 0) {
                puts.put(Figure.RATE_GROWN, rate / firstRate);
            } else {
                firstRate = rate;
            }
            results.add(new Result("put1000" + suffix, puts));
            results.add(new Result("put1" + suffix, load(server, logs, Workload.puts(1, 1, PUT_KEYS))));
            results.add(new Result("member" + suffix, measureMember(server)));
        }
        // At the end only, since the history of these puts would stay in the larger stores.
        results.add(new Result("scattered" + label(stored), scattered(server, logs, stored)));
        return results;
    }

    private static String label(long size) {
        return String.format(Locale.ROOT, ", %,d keys", size);
    }

    private Map<Figure, Double> load(MeasuredServer server, JvmLogs logs, Workload workload)
            throws IOException, InterruptedException {
        // Warm-up run: at each size the server has just started, and the JIT compiler is still busy.
        server.drive(workload, Long.MAX_VALUE, seconds);
        return drive(server, logs, workload, Long.MAX_VALUE, seconds);
    }

    private static Map<Figure, Double> drive(
            MeasuredServer server, JvmLogs logs, Workload workload, long count, double secondsMax)
            throws IOException, InterruptedException {
        logs.takeLongestPause();
        Measurement measured = server.drive(workload, count, secondsMax);
        Map<Figure, Double> figures = Figure.of(
                measured,
                Figure.RATE,
                Figure.P50,
                Figure.P99,
                Figure.SLOWEST,
                Figure.CPU,
                Figure.RESIDENT,
                Figure.FAILURES);
        figures.put(Figure.LONGEST_PAUSE, logs.takeLongestPause());
        figures.remove(Figure.LONGEST_PAUSE, Double.NaN);
        return figures;
    }

    private Map<Figure, Double> measureMember(MeasuredServer server) throws InterruptedException {
        Map<Figure, Double> figures = Figure.memory(server.pids());
        figures.put(Figure.DISK, mebibytes(server.diskBytes()));
        for (int i = 0; i < RESTARTS; i++) {
            write(server);
            figures.merge(Figure.RECOVERY, server.secondsToRestart(true), Math::max);

            write(server);
            figures.merge(Figure.RESTART, server.secondsToRestart(false), Math::max);
        }
        return figures;
    }

    /** Leaves the log with writes that the storage lacks, and the storage with rows that the checkpoint lacks. */
    private void write(MeasuredServer server) throws InterruptedException {
        server.drive(Workload.puts(1000, 100, PUT_KEYS), Long.MAX_VALUE, seconds);
    }

    /** Puts spread over the whole key space: the worst case for checkpoints, and therefore for recovery. */
    private Map<Figure, Double> scattered(MeasuredServer server, JvmLogs logs, long size)
            throws IOException, InterruptedException {
        Workload puts = Workload.bulkPuts(1000, 100, size);
        Map<Figure, Double> figures = drive(server, logs, puts, Long.MAX_VALUE, SCATTERED_DURATION_FACTOR * seconds);
        figures.put(Figure.RECOVERY, server.secondsToRestart(true));
        figures.put(Figure.RESIDENT, Figure.residentMebibytes(server.pids()));
        return figures;
    }
}

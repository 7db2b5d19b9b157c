package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Memory of a server that has just started, after many puts to the same keys, and with many keys. */
final class Footprint implements Trial {
    static final String IDLE = "footprint, idle";
    static final String AFTER_PUTS = "footprint, 400,000 puts";
    static final String MANY_KEYS = "footprint, 1,000,000 keys";

    /** Until then Kvorum has ended its warm-up and given that memory back; workload {@code cold} shows the time before. */
    private static final long IDLE_SECONDS = 25;

    private static final int LOAD_SECONDS_MAX = 3600;

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        Result idle;
        Result afterPuts;
        try (MeasuredServer server = command.start()) {
            TimeUnit.SECONDS.sleep(IDLE_SECONDS);
            idle = new Result(IDLE, Figure.memory(server.pids()));
            afterPuts = after(AFTER_PUTS, server, Workload.puts(1000, 100, 100_000), 400_000);
        }
        // Another start, so that the keys of one figure are not in the other.
        try (MeasuredServer server = command.start()) {
            return List.of(idle, afterPuts, after(MANY_KEYS, server, Workload.bulkFill(), 1_000_000));
        }
    }

    private static Result after(String workload, MeasuredServer server, Workload puts, long count)
            throws InterruptedException {
        server.drive(puts, count, LOAD_SECONDS_MAX);
        return new Result(workload, Figure.memory(server.pids()));
    }
}

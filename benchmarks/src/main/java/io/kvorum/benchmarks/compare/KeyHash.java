package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** How long a member takes to hash all its keys, as operators do to compare members. */
final class KeyHash implements Trial {
    private static final int CALLS = 3;
    private static final int CALL_SECONDS_MAX = 600;

    private final long keys;

    KeyHash(long keys) {
        this.keys = keys;
    }

    @Override
    public String name() {
        return "hashkv";
    }

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        try (MeasuredServer server = command.start()) {
            server.drive(Workload.bulkFill(), keys, 3600);
            try (LoadConnections first =
                    new LoadConnections(server.members().get(0).address(), 1)) {
                BlockingClient maintenance = new BlockingClient(first.of(0), CALL_SECONDS_MAX);
                List<Double> seconds = new ArrayList<>();
                for (int call = 0; call < CALLS; call++) {
                    long begun = System.nanoTime();
                    maintenance.hashKeys();
                    seconds.add((System.nanoTime() - begun) / 1e9);
                }
                return List.of(
                        new Result(name(), Map.of(Figure.TAKEN, Comparison.median(seconds, Double::doubleValue))));
            }
        }
    }
}

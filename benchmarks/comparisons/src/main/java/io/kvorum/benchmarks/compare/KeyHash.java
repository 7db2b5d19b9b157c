package io.kvorum.benchmarks.compare;

import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.benchmarks.growth.Stopwatch;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.List;
import java.util.Map;

/** How long a member takes to hash all its keys, as operators do to compare members. */
record KeyHash(long keys) implements ServerTrial {
    private static final int CALL_SECONDS_MAX = 600;

    @Override
    public List<Result> measure(MeasuredServer server) throws InterruptedException {
        server.drive(Workload.bulkFill(), keys, 3600);
        Stopwatch stopwatch = new Stopwatch(List.of(), 0);
        try (LoadConnections connection = new LoadConnections(server.addresses(), 1)) {
            BlockingClient client = new BlockingClient(connection.of(0), CALL_SECONDS_MAX);
            stopwatch.repeat("hashkv", () -> client.call("Maintenance/HashKV", HashKVRequest.getDefaultInstance()));
        }
        return List.of(new Result(
                "hashkv", Map.of(Figure.TAKEN, stopwatch.timings().get("hashkv").milliseconds() / 1e3)));
    }
}

package io.kvorum.benchmarks.compare;

import com.google.common.math.Quantiles;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.List;
import java.util.Map;

/** How long a member takes to hash all its keys, as operators do to compare members. */
record KeyHash(long keys) implements ServerTrial {
    private static final int CALLS = 3;
    private static final int CALL_SECONDS_MAX = 600;

    @Override
    public List<Result> measure(MeasuredServer server) throws InterruptedException {
        server.drive(Workload.bulkFill(), keys, 3600);
        double seconds = server.addresses().get(0).call(CALL_SECONDS_MAX, KeyHash::medianSeconds);
        return List.of(new Result("hashkv", Map.of(Figure.TAKEN, seconds)));
    }

    private static double medianSeconds(BlockingClient client) {
        double[] seconds = new double[CALLS];
        for (int call = 0; call < CALLS; call++) {
            long begun = System.nanoTime();
            client.call("Maintenance/HashKV", HashKVRequest.getDefaultInstance());
            seconds[call] = (System.nanoTime() - begun) / 1e9;
        }
        return Quantiles.median().compute(seconds);
    }
}

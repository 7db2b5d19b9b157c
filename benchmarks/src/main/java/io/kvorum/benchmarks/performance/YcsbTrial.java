package io.kvorum.benchmarks.performance;

import java.util.ArrayList;
import java.util.List;

/** Loads the records, and runs YCSB's core workloads on them. */
final class YcsbTrial extends PooledTrial {
    private final int records;
    private final double seconds;

    /** @param seconds the duration of each workload, and of its warm-up */
    YcsbTrial(int records, double seconds) {
        super("YCSB");
        this.records = records;
        this.seconds = seconds;
    }

    @Override
    public String name() {
        return "ycsb";
    }

    @Override
    List<Result> run(ClientPool clients) throws InterruptedException {
        YcsbRecords table = new YcsbRecords(clients, records);
        List<Result> results = new ArrayList<>();
        results.add(result(" load", clients.run(n -> n < records, n -> table.insert())));
        for (YcsbWorkload workload : YcsbWorkload.CORE) {
            clients.run(during(seconds), n -> workload.execute(table, n));
        }
        for (YcsbWorkload workload : YcsbWorkload.CORE) {
            results.add(result(" " + workload.name(), clients.run(during(seconds), n -> workload.execute(table, n))));
        }
        return results;
    }
}

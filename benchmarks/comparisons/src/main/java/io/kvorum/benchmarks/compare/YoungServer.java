package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Measures each kind of call on a freshly started server, without warm-up. */
record YoungServer(List<SteadyWorkload> workloads, double seconds) implements Trial {
    static final List<String> KINDS = List.of("put1", "put300", "get1000", "txn1000", "keepalive", "watch1000");

    /** The name of a workload's row in the report. */
    static String row(String workload) {
        return "young, " + workload;
    }

    /** Runs each workload once to warm up the driver, so that only the server is cold during the measurement. */
    @Override
    public void prepare(ServerCommand command) throws InterruptedException {
        try (MeasuredServer server = command.start()) {
            for (SteadyWorkload workload : workloads) {
                workload.load().on(server, Math.min(seconds, 1));
            }
        }
    }

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        List<Result> results = new ArrayList<>();
        for (SteadyWorkload workload : workloads) {
            try (MeasuredServer server = command.start()) {
                Measurement measured = workload.load().on(server, seconds);
                results.add(new Result(
                        row(workload.name()),
                        Figure.of(measured, Figure.RATE, Figure.P99, Figure.CPU, Figure.FAILURES, Figure.OTHERS)));
            }
        }
        return results;
    }
}

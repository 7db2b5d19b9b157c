package io.kvorum.benchmarks.compare;

import static io.kvorum.benchmarks.compare.SteadyWorkload.BULK;
import static io.kvorum.benchmarks.compare.SteadyWorkload.MANY_PUTS;

import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.io.PrintWriter;
import java.util.List;

/** Puts servers that run side by side under the same loads in turn, several times. */
final class SteadyRounds {
    static final String EMPTY_CALL = "empty call";
    static final String GROWN = "put1000grown";

    private final List<SteadyWorkload> workloads;
    private final List<MeasuredServer> servers;
    private final double seconds;
    private final PrintWriter progress;
    private final Comparison comparison;

    /** @param seconds per measurement */
    SteadyRounds(List<SteadyWorkload> workloads, List<MeasuredServer> servers, double seconds, PrintWriter progress) {
        this.workloads = workloads;
        this.servers = servers;
        this.seconds = seconds;
        this.progress = progress;
        this.comparison =
                new Comparison(servers.stream().map(MeasuredServer::name).toList());
    }

    /** Stores what will be read and warms every server alike. */
    void prepare(double warmup) throws InterruptedException {
        for (MeasuredServer server : servers) {
            server.drive(Workload.rangeFill(), 10_001, 600);
            for (SteadyWorkload workload : workloads) {
                if (!workload.name().equals(BULK) && canDo(server, workload)) {
                    measure(server, workload, workload.name(), warmup, 0);
                }
            }
        }
    }

    Comparison run(int rounds) throws InterruptedException {
        for (int round = 1; round <= rounds; round++) {
            for (SteadyWorkload workload : workloads) {
                for (MeasuredServer server : servers) {
                    if (canDo(server, workload)) {
                        comparison.add(
                                workload.name(),
                                server.name(),
                                measure(server, workload, workload.name(), seconds, round));
                    }
                }
            }
        }
        return comparison;
    }

    /**
     * Stores many keys and measures puts once more. They go to the same keys before and after; what differs is how much the
     * server holds.
     */
    void grow(SteadyWorkload puts, SteadyWorkload bulk, int rounds) throws InterruptedException {
        for (MeasuredServer server : servers) {
            if (server.name().equals(EMPTY_CALL)) {
                continue;
            }
            if (!workloads.contains(puts)) {
                comparison.add(MANY_PUTS, server.name(), measure(server, puts, MANY_PUTS, seconds, 0));
            }
            comparison.add(BULK, server.name(), measure(server, bulk, BULK, seconds, 0));
            for (int round = 1; round <= rounds; round++) {
                comparison.add(GROWN, server.name(), measure(server, puts, GROWN, seconds, round));
            }
        }
    }

    private static boolean canDo(MeasuredServer server, SteadyWorkload workload) {
        return workload.forEmptyCalls() || !server.name().equals(EMPTY_CALL);
    }

    private Measurement measure(MeasuredServer server, SteadyWorkload workload, String name, double time, int round)
            throws InterruptedException {
        Measurement measured = workload.load().on(server, time);
        progress.printf(
                "%s round %d %s: %,.0f/s, p50 %.2f ms, p99 %.2f ms, %.1f µs CPU, %.0f %% stolen, %.0f %% others%n",
                server.name(),
                round,
                name,
                measured.rate(),
                measured.milliseconds(50),
                measured.milliseconds(99),
                measured.cpuMicroseconds(),
                measured.stolenPercent(),
                measured.othersPercent());
        return measured;
    }
}

package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * What clients notice while the members of a cluster are restarted one after the other.
 *
 * @param warmup seconds of load before the clients that count come
 * @param calmSeconds how long these put before the first restart, and after the last
 */
record RollingRestart(double warmup, long calmSeconds) implements ServerTrial {
    private static final int PUTS_PER_SECOND = 200;

    /** With fewer the cluster takes no writes while one is away. */
    @Override
    public int membersMin() {
        return 3;
    }

    @Override
    public List<Result> measure(MeasuredServer server) throws InterruptedException {
        server.drive(Workload.puts(300, 30, 1_000), Long.MAX_VALUE, warmup);
        FutureTask<List<Double>> restarts = new FutureTask<>(() -> restartAll(server));
        try (LoadConnections clients = server.connect(server.members().size())) {
            new Thread(restarts, "rolling restart").start();
            // The processes change: there is no CPU time to be told.
            Measurement puts = new Driver(clients, List.of())
                    .roundRobin(Workload.puts(1, 1, 1_000), PUTS_PER_SECOND, n -> !restarts.isDone());
            Map<Figure, Double> figures = Figure.of(puts);
            figures.keySet().removeAll(List.of(Figure.RATE, Figure.CPU, Figure.RESIDENT, Figure.OTHERS));
            figures.put(Figure.RESTART, Comparison.median(restarts.get(), Double::doubleValue));
            return List.of(new Result("rolling-restart", figures));
        } catch (ExecutionException failure) {
            throw new IllegalStateException("a member was not restarted", failure.getCause());
        }
    }

    /** Each member ends when it is asked to, and the next one is asked when it reads again; seconds that each took. */
    private List<Double> restartAll(MeasuredServer server) throws InterruptedException {
        List<Double> seconds = new ArrayList<>();
        TimeUnit.SECONDS.sleep(calmSeconds);
        for (MeasuredMember member : server.members()) {
            seconds.add(server.secondsToRestart(member, false));
        }
        TimeUnit.SECONDS.sleep(calmSeconds);
        return seconds;
    }
}

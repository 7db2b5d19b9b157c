package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.RawCalls;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/**
 * What puts notice of long work on a store that is full of values, and how long the work takes.
 *
 * @param quietSeconds how long the puts go on before the work begins
 */
record FullStore(Work work, int storeMebibytes, double quietSeconds) implements ServerTrial {
    private static final int VALUE_BYTES = 4096;
    private static final int PUTS_PER_SECOND = 200;
    private static final int WORK_SECONDS_MAX = 600;

    enum Work {
        /** Streamed while 64 clients put as fast as they can. */
        SNAPSHOT,
        /** Done while puts come at a fixed rate, so that the time for which it stops them counts. */
        DEFRAGMENTATION
    }

    private String name() {
        return work == Work.SNAPSHOT ? "snapshot" : "defrag";
    }

    @Override
    public List<Result> measure(MeasuredServer server) throws InterruptedException {
        try (LoadConnections connections = server.connect(8)) {
            Driver driver = new Driver(connections, server.pids());
            driver.closedLoop(Workload.largeFill(VALUE_BYTES), storeMebibytes * 1_048_576L / VALUE_BYTES, 3600);
            long quietEnd = System.nanoTime() + (long) (quietSeconds * 1e9);
            Measurement quiet = puts(driver, () -> System.nanoTime() < quietEnd);

            FutureTask<Double> working =
                    new FutureTask<>(() -> server.addresses().get(0).call(WORK_SECONDS_MAX, this::work));
            new Thread(working, name()).start();
            Measurement during = puts(driver, () -> !working.isDone());
            Map<Figure, Double> figures = told(during);
            figures.put(Figure.RATE_KEPT, during.rate() / quiet.rate());
            figures.put(Figure.P99_GROWN, during.milliseconds(99) / quiet.milliseconds(99));
            figures.put(work == Work.SNAPSHOT ? Figure.STREAMED : Figure.TAKEN, working.get());
            return List.of(new Result(name() + ", before", told(quiet)), new Result(name(), figures));
        } catch (ExecutionException failure) {
            throw new IllegalStateException(name() + " failed", failure.getCause());
        }
    }

    /** MiB that came per second, or the seconds that it took. */
    private double work(BlockingClient maintenance) {
        long begun = System.nanoTime();
        if (work == Work.SNAPSHOT) {
            LongAdder bytes = new LongAdder();
            maintenance.stream(RawCalls.SNAPSHOT, new byte[0], part -> bytes.add(part.length));
            return Figure.mebibytes(bytes.sum()) / ((System.nanoTime() - begun) / 1e9);
        }
        maintenance.defragment();
        return (System.nanoTime() - begun) / 1e9;
    }

    private static Map<Figure, Double> told(Measurement puts) {
        return Figure.of(puts, Figure.RATE, Figure.P50, Figure.P99, Figure.SLOWEST, Figure.RESIDENT, Figure.FAILURES);
    }

    private Measurement puts(Driver driver, BooleanSupplier goesOn) throws InterruptedException {
        Workload puts = Workload.puts(64, 8, 1_000);
        return work == Work.SNAPSHOT
                ? driver.closedLoop(puts, n -> goesOn.getAsBoolean())
                : driver.openLoop(puts, PUTS_PER_SECOND, n -> goesOn.getAsBoolean());
    }
}

package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A server from its command on: until it answers, when nobody calls, and under its first load.
 *
 * @param keys that the first puts are spread over
 * @param firstPuts how many there are
 * @param idleSeconds how long nobody calls before them
 */
record ColdStart(String name, long keys, long firstPuts, long idleSeconds) implements Trial {
    /** The one whose load begins with the first answer. */
    static final String AT_ONCE = "first-puts";

    /** The first start of all reads the programs from the disk. */
    @Override
    public void prepare(ServerCommand command) {
        command.start().close();
    }

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        long begun = System.nanoTime();
        try (MeasuredServer server = command.start()) {
            double answered = (System.nanoTime() - begun) / 1e9;
            double cpu = ProcessUsage.cpuSeconds(server.pids());
            TimeUnit.SECONDS.sleep(idleSeconds);
            double idle = Figure.residentMebibytes(server.pids());
            Map<Figure, Double> figures = Figure.of(server.drive(Workload.puts(1000, 100, keys), firstPuts, 600));
            figures.keySet().removeAll(List.of(Figure.P50, Figure.P999, Figure.LONGEST_GAP, Figure.RESIDENT));
            figures.put(Figure.FIRST_PUT, answered);
            figures.put(Figure.FIRST_PUT_CPU, cpu);
            figures.put(Figure.IDLE, idle);
            return List.of(new Result(name(), figures));
        }
    }
}

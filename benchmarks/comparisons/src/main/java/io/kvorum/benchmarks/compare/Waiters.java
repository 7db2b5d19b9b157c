package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.http.Waiting;
import io.kvorum.benchmarks.http.WaitingClients;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;

/** Thousands of clients of the v2 API and of the JSON gateway that wait at once, with 1 GiB of heap. */
record Waiters(int waitersPerKind) implements Trial {
    /** What a server opens besides the connections of those who wait. */
    private static final long OTHER_FILES = 1_000;

    @Override
    public List<Result> measure(ServerCommand command, PrintWriter progress) throws InterruptedException {
        try (MeasuredServer server = command.withJavaOptions("-Xmx1g").start()) {
            int count = possible(server, progress);
            ClientAddress address = server.members().get(0).address();
            long begun = System.nanoTime();
            try (WaitingClients v2 = new WaitingClients(address, Waiting.V2, count);
                    WaitingClients gateway = new WaitingClients(address, Waiting.GATEWAY, count)) {
                v2.open();
                gateway.open();
                double seconds = (System.nanoTime() - begun) / 1e9;
                double resident = Figure.residentMebibytes(server.pids());
                Map<Figure, Double> waiting =
                        Map.of(Figure.WAITING, 2.0 * count, Figure.ACCEPTED, seconds, Figure.RESIDENT, resident);
                return List.of(
                        new Result("waiters", waiting),
                        new Result("waiters, v2", events(v2.wake(server.pids()))),
                        new Result("waiters, gateway", events(gateway.wake(server.pids()))));
            }
        }
    }

    private static Map<Figure, Double> events(Measurement woken) {
        return Figure.of(woken, Figure.P50, Figure.SLOWEST, Figure.CPU, Figure.RESIDENT, Figure.FAILURES);
    }

    /** Each connection is an open file of the server, and of this program. */
    private int possible(MeasuredServer server, PrintWriter progress) {
        long files = Math.min(
                ProcessUsage.openFilesMax(ProcessHandle.current().pid()),
                ProcessUsage.openFilesMax(server.members().get(0).pid()));
        int possible = (int) Math.min(waitersPerKind, (files - OTHER_FILES) / 2);
        if (possible < waitersPerKind) {
            progress.printf(
                    "only %,d waiters of each kind instead of %,d: a process may open %,d files (ulimit -n)%n",
                    possible, waitersPerKind, files);
        }
        return possible;
    }
}

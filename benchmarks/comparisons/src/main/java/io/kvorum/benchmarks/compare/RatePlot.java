package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.plot.LineCharts;
import io.kvorum.benchmarks.plot.LineCharts.Chart;
import io.kvorum.benchmarks.plot.LineCharts.Point;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.util.ArrayList;
import java.util.List;

/** Plots the rate and the CPU cost of puts over time, from each server's first response on. */
final class RatePlot {

    private static final double INTERVAL_SECONDS = 2;

    private RatePlot() {}

    static String svg(List<ServerCommand> commands, long keys, double seconds) throws InterruptedException {
        Workload puts = Workload.puts(1000, 100, keys);
        List<List<Point>> rates = new ArrayList<>();
        List<List<Point>> costs = new ArrayList<>();
        for (ServerCommand command : commands) {
            List<Point> rate = new ArrayList<>();
            List<Point> cost = new ArrayList<>();
            try (MeasuredServer server = command.start();
                    LoadConnections connections = server.connect(puts.connections())) {
                Driver driver = new Driver(connections, server.pids());
                double elapsed = 0;
                while (elapsed < seconds) {
                    Measurement interval = driver.closedLoop(puts, Long.MAX_VALUE, Math.min(INTERVAL_SECONDS, seconds));
                    elapsed += interval.seconds();
                    rate.add(new Point(elapsed, interval.rate()));
                    cost.add(new Point(elapsed, interval.cpuMicroseconds()));
                }
            }
            rates.add(rate);
            costs.add(cost);
        }
        return LineCharts.svg(
                commands.stream().map(ServerCommand::name).toList(),
                List.of(new Chart("puts per second", rates), new Chart("CPU time per put in µs", costs)));
    }
}

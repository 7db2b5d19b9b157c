package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.List;
import java.util.Map;

/**
 * How long leases that are due together take to expire, and what other clients notice.
 *
 * @param secondsMax after which the remaining leases are counted instead
 */
record LeaseExpiry(long leases, double secondsMax) implements ServerTrial {
    @Override
    public List<Result> measure(MeasuredServer server) throws InterruptedException {
        DueLeases.Expiry expiry =
                server.supervise(() -> DueLeases.grant(server, leases).awaitExpiry(secondsMax));
        Map<Figure, Double> figures = figures(expiry);
        long expired = leases - expiry.left();
        figures.put(Figure.RATE, expired / expiry.seconds());
        figures.put(Figure.CPU, expiry.puts().usage().cpuSeconds() * 1e6 / Math.max(1, expired));
        return List.of(new Result("lease-expiry", figures));
    }

    static Map<Figure, Double> figures(DueLeases.Expiry expiry) {
        Map<Figure, Double> figures = Figure.of(
                expiry.puts(), Figure.P50, Figure.P99, Figure.SLOWEST, Figure.FAILURES, Figure.STOLEN, Figure.OTHERS);
        figures.put(Figure.TAKEN, expiry.seconds());
        figures.put(Figure.LEASES_LEFT, (double) expiry.left());
        figures.put(Figure.ELECTIONS, (double) expiry.elections());
        return figures;
    }
}

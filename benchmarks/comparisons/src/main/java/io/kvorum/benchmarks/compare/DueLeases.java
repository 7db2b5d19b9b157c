package io.kvorum.benchmarks.compare;

import com.google.common.base.Preconditions;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.LeasedKeys;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.util.concurrent.TimeUnit;

/**
 * Leases with one key each that all become due within about a second.
 *
 * @param dueNanoseconds the {@link System#nanoTime} at which the first one is due
 */
record DueLeases(MeasuredServer server, LeasedKeys keys, long dueNanoseconds) {
    private static final Workload PILOT = Workload.puts(LeasedKeys.CLIENTS, LeasedKeys.CONNECTIONS, 1_000);
    private static final int PILOT_SECONDS_MAX = 120;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * @param seconds from the first deadline until all leases were gone, or until the time limit
     * @param left leases that still existed then
     */
    record Expiry(double seconds, long left) {}

    /** Grants the leases. Their TTLs end at a time that leaves room for all grants, judging by the server's put rate. */
    static DueLeases grant(MeasuredServer server, long count) throws InterruptedException {
        // The first run warms the server up. Its rate would put the deadline far into the future.
        long pilotPuts = Math.max(5_000, count / 8);
        server.drive(PILOT, pilotPuts, PILOT_SECONDS_MAX);
        double rate = server.drive(PILOT, pilotPuts, PILOT_SECONDS_MAX).rate();
        long due = System.nanoTime() + (long) ((3 + 2 * count / rate) * 1e9);
        LeasedKeys keys = LeasedKeys.unique(count);
        try (LoadConnections connections = server.connectToLeader(LeasedKeys.CONNECTIONS)) {
            keys.grant(connections, () -> (long) Math.ceil((due - System.nanoTime()) / 1e9));
            keys.attach(connections);
        }
        Preconditions.checkState(
                System.nanoTime() < due,
                "%s granted the leases much more slowly than it served puts; measure again on an idle machine",
                server.name());
        return new DueLeases(server, keys, due);
    }

    /** Waits until the leases are gone, but no longer than {@code secondsMax} after the first deadline. */
    Expiry awaitExpiry(double secondsMax) throws InterruptedException {
        try (LoadConnections reader = server.connectToLeader(1)) {
            BlockingClient client = new BlockingClient(reader.of(0), 60);
            client.status(); // connects
            TimeUnit.NANOSECONDS.sleep(dueNanoseconds - System.nanoTime());
            long left = awaitGone(client, secondsMax);
            return new Expiry((System.nanoTime() - dueNanoseconds) / 1e9, left);
        }
    }

    private long awaitGone(BlockingClient client, double secondsMax) throws InterruptedException {
        long giveUp = dueNanoseconds + (long) (secondsMax * 1e9);
        long previousCost = 0;
        while (true) {
            long asked = System.nanoTime();
            long left = keys.countExisting(client);
            long now = System.nanoTime();
            if (left == 0 || now >= giveUp) {
                return left;
            }
            // Counting scans the keys, which must not become the server's main load. One slow count may only have met a
            // pause.
            long cost = Math.min(previousCost, now - asked);
            previousCost = now - asked;
            long pause = Math.max(Math.max(POLL_NANOS, 4 * cost), nanosLeft(left, now - dueNanoseconds) / 4);
            TimeUnit.NANOSECONDS.sleep(Math.min(giveUp - now, pause));
        }
    }

    /** The remaining time at the rate so far, but at most the elapsed time, because the rate is low at first. */
    private long nanosLeft(long left, long elapsedNanos) {
        return (long) (elapsedNanos * Math.min(1, (double) left / Math.max(1, keys.count() - left)));
    }
}

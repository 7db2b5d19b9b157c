package io.kvorum.benchmarks.catchup;

import com.google.common.base.Preconditions;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import java.io.PrintWriter;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What the clients of a cluster notice while a member that was away for long catches up by a snapshot. */
public final class CatchUpRun {

    private static final int PUTS_PER_SECOND = 200;
    private static final long POLL_MILLIS = 200;
    private static final long CATCH_UP_SECONDS_MAX = 600;
    private static final long SETTLE_SECONDS = 5;
    private static final String SNAPSHOTS_SENT = "etcd_network_snapshot_send_success";

    private final Workload puts = Workload.puts(32, 4, 1_000);
    private final int storeMebibytes;
    private final Workload fillPuts;
    private final int valueBytes;
    private final double secondsBefore;
    private final PrintWriter progress;

    /**
     * One catching up.
     *
     * @param fill the puts that filled the store while the member was away
     * @param before puts at a fixed rate without it
     * @param during the same from its start until it has applied what was committed at its start
     * @param snapshotsSent by the leader meanwhile, as its metrics tell; 0 means that the log was enough
     */
    public record Result(Measurement fill, Measurement before, Measurement during, long snapshotsSent) {

        public long failures() {
            return fill.failures() + before.failures() + during.failures();
        }
    }

    /** @param fillPuts stores one value of {@code valueBytes} per request */
    public CatchUpRun(
            int storeMebibytes, Workload fillPuts, int valueBytes, double secondsBefore, PrintWriter progress) {
        this.fillPuts = fillPuts;
        this.valueBytes = valueBytes;
        this.progress = progress;
        this.storeMebibytes = storeMebibytes;
        this.secondsBefore = secondsBefore;
    }

    public Result run(MeasuredServer server) throws InterruptedException {
        MeasuredMember leader = server.awaitLeader();
        MeasuredMember away = server.otherThan(leader);
        away.stop(true);
        try (LoadConnections connections = new LoadConnections(server.addressesExcept(away), 8)) {
            Driver driver = new Driver(connections, server.pids());
            Measurement fill =
                    driver.closedLoop(fillPuts, storeMebibytes * 1_048_576L / valueBytes, CATCH_UP_SECONDS_MAX);
            progress.printf("%s went on without one member for %.0f s%n", server.name(), fill.seconds());
            TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
            Measurement before = driver.openLoop(puts, PUTS_PER_SECOND, secondsBefore);
            long sentBefore = snapshotsSent(leader);
            away.start();
            long committed = leader.address().call(2, BlockingClient::status).getRaftIndex();
            CompletableFuture<Boolean> caughtUp = CompletableFuture.supplyAsync(() -> away.await(
                    client -> client.status().getRaftAppliedIndex() >= committed, POLL_MILLIS, CATCH_UP_SECONDS_MAX));
            Measurement during =
                    new Driver(connections, server.pids()).openLoop(puts, PUTS_PER_SECOND, n -> !caughtUp.isDone());
            Preconditions.checkState(
                    caughtUp.join(), "a member of %s exited, or did not catch up in time", server.name());

            return new Result(fill, before, during, snapshotsSent(leader) - sentBefore);
        }
    }

    private static long snapshotsSent(MeasuredMember leader) {
        String metrics = leader.address().metrics();
        Preconditions.checkState(!metrics.isEmpty(), "the leader shows no metrics");
        return metrics.lines()
                .filter(line -> line.startsWith(SNAPSHOTS_SENT))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}

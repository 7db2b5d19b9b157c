package io.kvorum.benchmarks.compare;

import com.google.common.base.Preconditions;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.SlowSyncs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the latency through one member whose syncs are slow, and through another member. strace delays the syncs. It also slows the
 * member's other system calls, so the baseline is measured with strace attached too.
 *
 * @param settleSeconds how long puts run before each measurement, so that the server can warm up and react
 */
record SlowMember(Duration delay, double settleSeconds, double seconds) {
    private static final Workload PUTS = Workload.puts(1, 1, 1_000);
    private static final Workload GETS = Workload.gets(false, 1, 1);

    /** Measures the servers, and returns the medians in milliseconds as a Markdown table. */
    String table(List<MeasuredServer> servers) throws InterruptedException {
        Table table = Table.of(
                "",
                "server",
                "slow member",
                "sync delay ms",
                "put through it",
                "get through it",
                "put through another",
                "get through another",
                "failed");
        for (MeasuredServer server : servers) {
            MeasuredMember follower = server.otherThan(server.awaitLeader());
            for (MeasuredMember member : server.members()) {
                measure(server, member, PUTS, settleSeconds);
                measure(server, member, GETS, settleSeconds);
            }
            for (String role : List.of("follower", "leader")) {
                for (Duration syncDelay : List.of(Duration.ZERO, delay)) {
                    MeasuredMember slow = role.equals("leader") ? server.awaitLeader() : follower;
                    table.add(server.name(), role, syncDelay.toMillis(), cells(server, slow, syncDelay));
                }
            }
        }
        return table.markdown();
    }

    private List<Table.Cell> cells(MeasuredServer server, MeasuredMember slow, Duration syncDelay)
            throws InterruptedException {
        try (SlowSyncs strace = new SlowSyncs(slow.pid(), syncDelay)) {
            MeasuredMember other = server.otherThan(slow);
            long failures = measure(server, other, PUTS, settleSeconds).failures();
            List<String> medians = new ArrayList<>();
            for (MeasuredMember member : List.of(slow, other)) {
                for (Workload workload : List.of(PUTS, GETS)) {
                    Measurement result = measure(server, member, workload, seconds);
                    failures += result.failures();
                    medians.add(Table.number(result.milliseconds(50), 1));
                }
            }
            Preconditions.checkState(strace.isAttached(), "strace could not trace a member of %s", server.name());
            return Table.row(medians, failures);
        } catch (IOException refused) {
            throw new UncheckedIOException(
                    "--slow-member needs strace, and the permission to trace a process", refused);
        }
    }

    private static Measurement measure(
            MeasuredServer server, MeasuredMember through, Workload workload, double duration)
            throws InterruptedException {
        try (LoadConnections connection = new LoadConnections(through.address(), 1)) {
            return new Driver(connection, server.pids()).closedLoop(workload, Long.MAX_VALUE, duration);
        }
    }
}

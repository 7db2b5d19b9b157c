package io.kvorum.benchmarks.compare;

import com.google.common.base.Preconditions;
import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Rounds;
import io.kvorum.benchmarks.result.Trial.Result;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.SlowSyncs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures the latency through one member whose syncs are slow, and through another member. strace delays the syncs. It also slows the
 * member's other system calls, so the baseline is measured with strace attached too.
 *
 * @param settleSeconds how long puts run before each measurement, so that the server can warm up and react
 */
record SlowMember(Duration delay, double settleSeconds, double seconds) implements Rounds.Step<MeasuredServer> {
    private static final Workload PUTS = Workload.puts(1, 1, 1_000);
    private static final Workload GETS = Workload.gets(false, 1, 1);

    @Override
    public List<Result> measure(MeasuredServer server, int round) throws InterruptedException {
        MeasuredMember follower = server.otherThan(server.awaitLeader());
        for (MeasuredMember member : server.members()) {
            measure(server, member, PUTS, settleSeconds);
            measure(server, member, GETS, settleSeconds);
        }
        List<Result> results = new ArrayList<>();
        for (String role : List.of("follower", "leader")) {
            for (Duration syncDelay : List.of(Duration.ZERO, delay)) {
                results.addAll(
                        slowDown(server, role, role.equals("leader") ? server.awaitLeader() : follower, syncDelay));
            }
        }
        return results;
    }

    private List<Result> slowDown(MeasuredServer server, String role, MeasuredMember slow, Duration syncDelay)
            throws InterruptedException {
        String row = role + " delayed by " + syncDelay.toMillis() + " ms, ";
        try (SlowSyncs strace = new SlowSyncs(slow.pid(), syncDelay)) {
            MeasuredMember other = server.otherThan(slow);
            List<Result> results = List.of(
                    new Result(row + "first puts", measure(server, other, PUTS, settleSeconds)),
                    new Result(row + "put through it", measure(server, slow, PUTS, seconds)),
                    new Result(row + "get through it", measure(server, slow, GETS, seconds)),
                    new Result(row + "put through another", measure(server, other, PUTS, seconds)),
                    new Result(row + "get through another", measure(server, other, GETS, seconds)));
            Preconditions.checkState(strace.isAttached(), "strace could not trace a member of %s", server.name());
            return results;
        } catch (IOException refused) {
            throw new UncheckedIOException(
                    "--slow-member needs strace, and the permission to trace a process", refused);
        }
    }

    private static Map<Figure, Double> measure(
            MeasuredServer server, MeasuredMember through, Workload workload, double duration)
            throws InterruptedException {
        try (LoadConnections connection = new LoadConnections(through.address(), 1)) {
            return Figure.of(new Driver(connection, server.pids()).closedLoop(workload, Long.MAX_VALUE, duration));
        }
    }
}

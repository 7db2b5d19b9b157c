package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Driver;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.Measurement;
import io.kvorum.benchmarks.load.Workload;
import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.SlowSyncs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures the latency through one member whose syncs are slow, and through another member. strace delays the syncs. It also slows the
 * member's other system calls, so the baseline is measured with strace attached too.
 */
final class SlowMember {
    private final Duration delay;
    private final double settleSeconds;
    private final double seconds;
    private final Workload puts = Workload.puts(1, 1, 1_000);
    private final Workload gets = Workload.gets(false, 1, 1);
    private final List<String> rows = new ArrayList<>();

    /** @param settleSeconds how long puts run before each measurement, so that the server can warm up and react */
    SlowMember(Duration delay, double settleSeconds, double seconds) {
        this.delay = delay;
        this.settleSeconds = settleSeconds;
        this.seconds = seconds;
    }

    void run(MeasuredServer server) throws InterruptedException {
        MeasuredMember leader = server.awaitLeader();
        MeasuredMember follower = otherThan(server, leader);
        for (MeasuredMember member : server.members()) {
            measure(server, member, puts, settleSeconds);
            measure(server, member, gets, settleSeconds);
        }
        measure(server, "follower", follower, Duration.ZERO);
        measure(server, "follower", follower, delay);
        measure(server, "leader", server.awaitLeader(), Duration.ZERO);
        measure(server, "leader", server.awaitLeader(), delay);
    }

    private void measure(MeasuredServer server, String role, MeasuredMember slow, Duration syncDelay)
            throws InterruptedException {
        try (SlowSyncs strace = new SlowSyncs(slow.pid(), syncDelay)) {
            MeasuredMember other = otherThan(server, slow);
            long failures = measure(server, other, puts, settleSeconds).failures();
            StringBuilder row = new StringBuilder(
                    String.format(Locale.ROOT, "| %s | %s | %d |", server.name(), role, syncDelay.toMillis()));
            for (MeasuredMember member : List.of(slow, other)) {
                for (Workload workload : List.of(puts, gets)) {
                    Measurement result = measure(server, member, workload, seconds);
                    failures += result.failures();
                    row.append(String.format(Locale.ROOT, " %,.1f |", result.milliseconds(50)));
                }
            }
            if (!strace.isAttached()) {
                throw new IllegalStateException("strace could not trace a member of " + server.name());
            }
            rows.add(row + " " + failures + " |\n");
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

    private static MeasuredMember otherThan(MeasuredServer server, MeasuredMember member) {
        return server.members().stream()
                .filter(other -> !other.equals(member))
                .findFirst()
                .orElseThrow();
    }

    /** The medians in milliseconds, as a Markdown table. */
    String table() {
        return "| server | slow member | sync delay ms | put through it | get through it | put through another"
                + " | get through another | failed |\n|---|---|---|---|---|---|---|---|\n" + String.join("", rows);
    }
}

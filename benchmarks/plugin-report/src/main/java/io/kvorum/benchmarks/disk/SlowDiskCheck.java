package io.kvorum.benchmarks.disk;

import com.google.common.io.Closer;
import io.kvorum.benchmarks.report.model.Check;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.report.model.Section.Gap;
import io.kvorum.benchmarks.report.model.Subject;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.benchmarks.server.SlowSyncs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Delays every sync of a server, and checks that it keeps serving and loses nothing. */
public final class SlowDiskCheck implements Check {
    /** Longer than the default election timeout. */
    private static final Duration DELAY = Duration.ofMillis(1_500);

    private static final int CLIENTS = 4;
    private static final int WRITES = 16;

    @Override
    public String name() {
        return "slow-disk";
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) throws InterruptedException {
        List<Section.Failure> failures = new ArrayList<>();
        List<Gap> gaps = new ArrayList<>();
        Table table = Table.of("With slow syncs", "configuration", "seconds", "acknowledged writes", "failed writes");
        for (ServerCommand candidate : subject.candidates()) {
            progress.accept(candidate.name() + ": delaying every sync");
            try (CheckedCluster cluster = new CheckedCluster(candidate, Mounts.INHERITED, List.of(), 0, progress)) {
                try {
                    table.add(slowDown(candidate.name(), cluster));
                } catch (Violation violation) {
                    failures.add(cluster.failure("slow disk", violation, subject.replayCommand(this, "")));
                } catch (IOException refused) {
                    gaps.add(new Gap("Not run: this check needs strace and the permission to trace a process ("
                            + refused.getMessage() + ")."));
                }
            }
        }
        String summary = "This check delays every sync of every member by " + DELAY.toMillis()
                + " ms during writes and a compaction. The server must keep serving, without an election or a lost write.";

        return new Section(summary, gaps, failures, List.of(table));
    }

    private static List<Table.Cell> slowDown(String name, CheckedCluster cluster)
            throws Violation, IOException, InterruptedException {
        cluster.verify("its first start");
        cluster.complete("the first writes", WRITES, cluster.client::write);
        long term = cluster.verify("a read");
        List<Table.Cell> row;
        try (Closer slow = Closer.create()) {
            for (long pid : cluster.pids()) {
                slow.register(new SlowSyncs(pid, DELAY));
            }
            long start = System.nanoTime();
            try (RequestLoop writes = new RequestLoop(CLIENTS, cluster.client::write);
                    RequestLoop compactions = new RequestLoop(1, cluster.client::compact)) {
                // A compaction flushes the storage, which may take more syncs than fit into the request timeout.
                cluster.await(
                        WRITES + " writes and a compaction",
                        writes,
                        () -> writes.successes() >= WRITES && compactions.successes() + compactions.failures() > 0);
                row = Table.row(
                        name,
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
                        writes.successes(),
                        writes.failures());
            }
            long laterTerm = cluster.verify("a read");
            if (laterTerm != term) {
                throw new Violation("slow syncs caused an election: the term rose from " + term + " to " + laterTerm);
            }
        }
        cluster.complete("a compaction at normal speed", 1, cluster.client::compact);
        cluster.kill();
        cluster.recover();
        return row;
    }
}

package io.kvorum.benchmarks.disk;

import io.grpc.StatusRuntimeException;
import io.kvorum.benchmarks.report.model.Check;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.report.model.Subject;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Fills a server's disks in turn, and checks that it rejects writes, serves reads, and resumes when there is space again. */
public final class FullDiskCheck implements Check {
    private static final int DISK_MEBIBYTES = 512;
    /** Less than the 64 MiB below which a member raises NOSPACE. */
    private static final long LOW_BYTES = 48L << 20;
    /**
     * About twice as many padded writes as fit into {@link #LOW_BYTES}. A consensus plug-in that does not use the log
     * accepts them all.
     */
    private static final int LOG_WRITES_MAX = 200;

    @Override
    public String name() {
        return "full-disk";
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) throws IOException, InterruptedException {
        Optional<String> obstacle = PrivateMounts.obstacle(List.of());
        if (obstacle.isPresent()) {
            return Section.notRun(obstacle.get());
        }
        List<Section.Failure> failures = new ArrayList<>();
        Table table = Table.of("Rejected writes", "configuration", "full disk", "error");
        for (ServerCommand candidate : subject.candidates()) {
            boolean usesWal = subject.configuration(candidate).usesWal();
            try (PrivateMounts mounts = new PrivateMounts();
                    ScratchDisk data = disk(mounts, "storage", candidate.members() * DISK_MEBIBYTES);
                    ScratchDisk log = disk(mounts, "log", candidate.members() * DISK_MEBIBYTES);
                    CheckedCluster cluster = new CheckedCluster(
                            candidate,
                            mounts,
                            CheckedCluster.directoryFlags(usesWal, data.root(), log.root()),
                            0,
                            progress)) {
                String situation = "full storage disk";
                try {
                    progress.accept(candidate.name() + ": " + situation);
                    cluster.verify("its first start");
                    cluster.complete("the first writes", 100, cluster.client::write);
                    table.add(candidate.name(), "storage", exhaustStorage(cluster, data));
                    fillAndResume(cluster, data);
                    situation = "full log disk";
                    progress.accept(candidate.name() + ": " + situation);
                    table.add(candidate.name(), "log", exhaustLog(cluster, log));
                    fillAndResume(cluster, log);
                    situation = "restart after full disks";
                    cluster.kill();
                    cluster.recover();
                } catch (Violation violation) {
                    failures.add(cluster.failure(situation, violation, subject.replayCommand(this, "")));
                }
            }
        }
        String summary =
                "This check fills the storage's disk and then the log's disk, for all members at once. The server must reject writes, serve reads, resume writes without a restart once there is space, and lose nothing.";
        return new Section(summary, List.of(), failures, List.of(table));
    }

    /** A tmpfs, because ext4 reserves blocks for root, and the member runs as root here. */
    private static ScratchDisk disk(PrivateMounts mounts, String name, int mebibytes) throws IOException {
        return new ScratchDisk(mounts, mounts.directory().resolve(name), "tmpfs", mebibytes, "size=" + mebibytes + "m");
    }

    private static String exhaustStorage(CheckedCluster cluster, ScratchDisk disk)
            throws Violation, InterruptedException {
        disk.occupy(disk.freeBytes() - LOW_BYTES);
        String error = "";
        // Each member samples the free space by itself.
        for (LedgerClient client : cluster.clients()) {
            error = awaitRejection(cluster, client);
        }
        return error;
    }

    private static String awaitRejection(CheckedCluster cluster, LedgerClient client)
            throws Violation, InterruptedException {
        AtomicInteger alarms = new AtomicInteger();
        try (RequestLoop writes = new RequestLoop(1, () -> {
            alarms.set(client.spaceAlarms().size());
            client.write();
        })) {
            // In a cluster, each member rejects writes without an alarm, which would stop the others too.
            int expected = cluster.pids().size() == 1 ? 1 : 0;
            cluster.await(
                    "reporting the full disk",
                    writes,
                    () -> writes.lastError().startsWith("RESOURCE_EXHAUSTED") && alarms.get() >= expected);
            return writes.lastError();
        }
    }

    private static String exhaustLog(CheckedCluster cluster, ScratchDisk disk) throws Violation, InterruptedException {
        disk.occupy(disk.freeBytes() - LOW_BYTES);
        try (RequestLoop writes = new RequestLoop(1, cluster.client::writePadded)) {
            cluster.await("large writes", writes, () -> writes.failures() > 0 || writes.successes() >= LOG_WRITES_MAX);
            return writes.lastError();
        }
    }

    /** A member admits deletions on a full disk, so this one reaches the plug-ins. It may fail, because the log may have no room for it. */
    private static void delete(CheckedCluster cluster) {
        try {
            cluster.client.delete();
        } catch (StatusRuntimeException failure) {
            // The ledger allows both outcomes, and the next step notices if a member has exited.
        }
    }

    private static void fillAndResume(CheckedCluster cluster, ScratchDisk disk) throws Violation, InterruptedException {
        disk.fill();
        delete(cluster);
        try (RequestLoop writes = new RequestLoop(4, cluster.client::write)) {
            cluster.await("writes without free space", writes, () -> writes.successes() + writes.failures() >= 8);
        }
        cluster.verify("a read");
        disk.makeRoom();
        cluster.complete("writes after space was freed", 5, () -> {
            cluster.client.spaceAlarms().forEach(cluster.client::disarm);
            cluster.client.writePadded();
        });
        cluster.complete("a compaction after space was freed", 1, cluster.client::compact);
        cluster.verify("a read");
    }
}

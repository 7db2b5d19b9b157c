package io.kvorum.benchmarks.disk;

import io.kvorum.benchmarks.check.Check;
import io.kvorum.benchmarks.check.Section;
import io.kvorum.benchmarks.check.Subject;
import io.kvorum.benchmarks.check.Table;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Fills a member's disks in turn, and checks that it rejects writes, serves reads, and resumes when there is space again. */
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
    public String title() {
        return "Full disk";
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) throws IOException, InterruptedException {
        Optional<String> obstacle = PrivateMounts.obstacle(List.of());
        if (obstacle.isPresent()) {
            return Section.notRun(obstacle.get());
        }
        List<Section.Failure> failures = new ArrayList<>();
        List<List<Table.Cell>> rows = new ArrayList<>();
        for (ServerCommand candidate : subject.candidates()) {
            boolean usesWal = CheckedMember.usesWal(candidate);
            try (PrivateMounts mounts = new PrivateMounts();
                    ScratchDisk data = disk(mounts, "storage");
                    ScratchDisk log = disk(mounts, "log");
                    CheckedMember member = new CheckedMember(
                            candidate, mounts, CheckedMember.directoryFlags(usesWal, data, log), 0, progress)) {
                String situation = "full storage disk";
                try {
                    progress.accept(candidate.name() + ": " + situation);
                    member.awaitStart();
                    member.complete("the first writes", 100, member.client::write);
                    rows.add(Table.row(candidate.name(), "storage", exhaustStorage(member, data)));
                    fillAndResume(member, data);
                    situation = "full log disk";
                    progress.accept(candidate.name() + ": " + situation);
                    rows.add(Table.row(candidate.name(), "log", exhaustLog(member, log)));
                    fillAndResume(member, log);
                    situation = "restart after full disks";
                    member.kill();
                    member.recover();
                } catch (Violation violation) {
                    failures.add(member.failure(situation, violation, subject.replayCommand(this, "")));
                }
            }
        }
        String summary =
                "This check fills the storage's disk and then the log's disk of a single member. The member must raise NOSPACE for the storage, serve reads, resume writes without a restart once there is space, and lose nothing.";
        return new Section(
                summary,
                true,
                failures,
                List.of(new Table("Rejected writes", List.of("configuration", "full disk", "error"), rows)));
    }

    /** A tmpfs, because ext4 reserves blocks for root, and the member runs as root here. */
    private static ScratchDisk disk(PrivateMounts mounts, String name) throws IOException {
        return new ScratchDisk(
                mounts, mounts.directory().resolve(name), "tmpfs", DISK_MEBIBYTES, "size=" + DISK_MEBIBYTES + "m");
    }

    private static String exhaustStorage(CheckedMember member, ScratchDisk disk)
            throws Violation, InterruptedException {
        disk.occupy(disk.freeBytes() - LOW_BYTES);
        AtomicInteger alarms = new AtomicInteger();
        try (RequestLoop writes = new RequestLoop(1, () -> {
            alarms.set(member.client.spaceAlarms().size());
            member.client.write();
        })) {
            member.await("raising the NOSPACE alarm", writes, () -> writes.failures() > 0 && alarms.get() > 0);
            return writes.lastError();
        }
    }

    private static String exhaustLog(CheckedMember member, ScratchDisk disk) throws Violation, InterruptedException {
        disk.occupy(disk.freeBytes() - LOW_BYTES);
        try (RequestLoop writes = new RequestLoop(1, member.client::writePadded)) {
            member.await("large writes", writes, () -> writes.failures() > 0 || writes.successes() >= LOG_WRITES_MAX);
            return writes.lastError();
        }
    }

    private static void fillAndResume(CheckedMember member, ScratchDisk disk) throws Violation, InterruptedException {
        disk.fill();
        try (RequestLoop writes = new RequestLoop(4, member.client::write)) {
            member.await("writes without free space", writes, () -> writes.successes() + writes.failures() >= 8);
        }
        member.verify();
        disk.makeRoom();
        member.complete("writes after space was freed", 5, () -> {
            member.client.spaceAlarms().forEach(member.client::disarm);
            member.client.writePadded();
        });
        member.complete("a compaction after space was freed", 1, member.client::compact);
        member.verify();
    }
}

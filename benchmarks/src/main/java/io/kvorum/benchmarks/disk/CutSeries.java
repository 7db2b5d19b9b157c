package io.kvorum.benchmarks.disk;

import io.kvorum.benchmarks.server.ServerCommand;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Consecutive power cuts of one member, beginning with empty disks. Each cut hits the process that recovered from the
 * previous one.
 *
 * <p>The log has its own file system. On a shared one, the log's syncs would commit the file system's journal, and with
 * it the storage's unsynced renames.
 */
final class CutSeries implements AutoCloseable {
    /** What the member is doing when the power fails. */
    enum Activity {
        FIRST_START("the first start"),
        TRUNCATION("log truncation"),
        WRITES("writes"),
        COMPACTION("compaction"),
        DEFRAGMENTATION("defragmentation");

        final String label;

        Activity(String label) {
            this.label = label;
        }

        /** The activity of a cut, counted from 0 in its series. */
        static Activity of(int cut) {
            return cut == 0 ? FIRST_START : values()[1 + (cut - 1) % (values().length - 1)];
        }
    }

    static final int CUTS = 10;

    /** The images are sparse. */
    private static final int DISK_MEBIBYTES = 2048;
    /** Slightly more than the files and directories that the default plug-ins create at the first start. */
    private static final int FIRST_FILES_MAX = 30;
    /** Log replay would hide a flush that the storage lost, so these flags make the member flush often and truncate its log at once. */
    private static final List<String> FLAGS = List.of(
            "--snapshot-count=20",
            "--snapshot-catchup-entries=1",
            "--index-checkpoint-bytes=65536",
            "--compaction-batch-limit=20");

    final CheckedMember member;
    private final PrivateMounts mounts;
    private final List<LoopDisk> disks;
    private final SplittableRandom random;

    CutSeries(
            ServerCommand command,
            boolean usesWal,
            PrivateMounts mounts,
            FileSystemType type,
            long seed,
            Consumer<String> progress)
            throws IOException {
        this.mounts = mounts;
        random = new SplittableRandom(seed);
        LoopDisk data = new LoopDisk(mounts, "storage", type, DISK_MEBIBYTES);
        LoopDisk log = new LoopDisk(mounts, "log", type, DISK_MEBIBYTES);
        disks = List.of(data, log);
        List<String> flags = new ArrayList<>(FLAGS);
        flags.addAll(CheckedMember.directoryFlags(usesWal, data, log));
        member = new CheckedMember(command, mounts, flags, random.nextLong(), progress);
    }

    /** Cuts the power, restarts the member and verifies its keys. */
    void cutDuring(Activity activity) throws Violation, IOException, InterruptedException {
        LedgerClient client = member.client;
        switch (activity) {
            case FIRST_START -> cutFirstStart();
            case TRUNCATION -> cutUnderLoad(activity, 0, client::writePadded, random.nextInt(40, 80));
            case WRITES -> cutUnderLoad(activity, 3, client::write, random.nextInt(1, 40));
            case COMPACTION -> cutUnderLoad(activity, 2, client::compact, random.nextInt(3));
            case DEFRAGMENTATION -> cutUnderLoad(activity, 2, client::defragment, random.nextInt(3));
        }
        for (LoopDisk disk : disks) {
            disk.remount();
        }
        member.recover();
    }

    /** The number of files measures the progress of a start, whatever the speed of the machine. */
    private void cutFirstStart() throws Violation, IOException, InterruptedException {
        int files = countFiles() + random.nextInt(2, FIRST_FILES_MAX);
        try (RequestLoop writer = new RequestLoop(1, member.client::write)) {
            member.await(Activity.FIRST_START.label, writer, () -> writer.successes() > 0 || countFiles() >= files);
            cutPower();
        }
    }

    private int countFiles() {
        return disks.stream()
                .mapToInt(disk -> countTree(mounts.fromOutside(disk.root()).toFile()))
                .sum();
    }

    /** Unlike Files.walk, tolerates files that disappear. */
    private static int countTree(File file) {
        File[] children = file.listFiles();
        return 1
                + (children == null
                        ? 0
                        : Stream.of(children).mapToInt(CutSeries::countTree).sum());
    }

    private void cutUnderLoad(Activity activity, int writers, Runnable request, int repetitions)
            throws Violation, IOException, InterruptedException {
        member.complete("a write", 1, member.client::write);
        try (RequestLoop writes = new RequestLoop(writers, member.client::write);
                RequestLoop loop = new RequestLoop(1, request)) {
            member.await(activity.label, loop, () -> loop.successes() >= repetitions && writes.successes() >= writers);
            Thread.sleep(random.nextInt(60));
            cutPower();
        }
    }

    private void cutPower() throws IOException, InterruptedException {
        // Suspended, the member loses both disks at the same instant and cannot react to their I/O errors.
        Mounts.INHERITED.run("sh", "-c", "kill -STOP " + member.pid());
        for (LoopDisk disk : disks) {
            disk.cutPower();
        }
        member.kill();
    }

    @Override
    public void close() {
        member.close();
    }
}

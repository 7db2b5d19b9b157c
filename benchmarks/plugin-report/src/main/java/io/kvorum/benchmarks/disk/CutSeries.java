package io.kvorum.benchmarks.disk;

import com.google.common.base.Joiner;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Consecutive power cuts of all members at once, beginning with empty disks. Each cut hits the processes that recovered
 * from the previous one.
 *
 * <p>Each storage and each log has its own file system. On a shared one, the log's syncs would commit the file system's journal, and with
 * it the storage's unsynced renames.
 */
final class CutSeries implements AutoCloseable {
    /** What the member is doing when the power fails. */
    enum Activity {
        FIRST_START("the first start"),
        TRUNCATION("log truncation"),
        WRITES("writes"),
        COMPACTION("compaction"),
        DEFRAGMENTATION("defragmentation"),
        /** A follower has just installed a snapshot. Needs three members, so it has its own series. */
        SNAPSHOT("catch-up from a snapshot");

        final String label;

        Activity(String label) {
            this.label = label;
        }

        /** The activity of a cut, counted from 0 in its series. */
        static Activity of(int cut) {
            List<Activity> cycle = List.of(TRUNCATION, WRITES, COMPACTION, DEFRAGMENTATION);
            return cut == 0 ? FIRST_START : cycle.get((cut - 1) % cycle.size());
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

    final CheckedCluster cluster;

    /** The cuts before which a follower really installed a snapshot. */
    int snapshots;

    private final PrivateMounts mounts;
    private final List<LoopDisk> disks = new ArrayList<>();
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
        for (int i = 0; i < command.members(); i++) {
            disks.add(new LoopDisk(mounts, "storage-m" + i, type, DISK_MEBIBYTES));
            disks.add(new LoopDisk(mounts, "log-m" + i, type, DISK_MEBIBYTES));
        }
        List<String> flags = new ArrayList<>(FLAGS);
        flags.addAll(CheckedCluster.directoryFlags(
                usesWal,
                mounts.directory().resolve("storage-{name}"),
                mounts.directory().resolve("log-{name}")));
        cluster = new CheckedCluster(command, mounts, flags, random.nextLong(), progress);
    }

    /** Cuts the power, restarts the members and verifies their keys. */
    void cutDuring(Activity activity) throws Violation, IOException, InterruptedException {
        LedgerClient client = cluster.client;
        switch (activity) {
            case FIRST_START -> cutFirstStart();
            case TRUNCATION -> cutUnderLoad(activity, 0, client::writePadded, random.nextInt(40, 80));
            case WRITES -> cutUnderLoad(activity, 3, client::write, random.nextInt(1, 40));
            case COMPACTION -> cutUnderLoad(activity, 2, client::compact, random.nextInt(3));
            case DEFRAGMENTATION -> cutUnderLoad(activity, 2, client::defragment, random.nextInt(3));
            case SNAPSHOT -> {
                cluster.verify("its start");
                snapshots += cluster.catchUpFollower() ? 1 : 0;
                // Without load, because a later flush might make up for a sync that the installation omitted.
                cutPower();
            }
        }
        for (LoopDisk disk : disks) {
            disk.remount();
        }
        cluster.recover();
    }

    /** The number of files measures the progress of a start, whatever the speed of the machine. */
    private void cutFirstStart() throws Violation, IOException, InterruptedException {
        int files = countFiles() + random.nextInt(2, FIRST_FILES_MAX * disks.size() / 2);
        try (RequestLoop writer = new RequestLoop(1, cluster.client::write)) {
            cluster.await(Activity.FIRST_START.label, writer, () -> writer.successes() > 0 || countFiles() >= files);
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
        cluster.complete("a write", 1, cluster.client::write);
        try (RequestLoop writes = new RequestLoop(writers, cluster.client::write);
                RequestLoop loop = new RequestLoop(1, request)) {
            cluster.await(activity.label, loop, () -> loop.successes() >= repetitions && writes.successes() >= writers);
            Thread.sleep(random.nextInt(60));
            cutPower();
        }
    }

    private void cutPower() throws IOException, InterruptedException {
        // Suspended, the members lose all disks at the same instant and cannot react to their I/O errors.
        Mounts.INHERITED.run("sh", "-c", "kill -STOP " + Joiner.on(' ').join(cluster.pids()));
        for (LoopDisk disk : disks) {
            disk.cutPower();
        }
        cluster.kill();
    }

    @Override
    public void close() {
        cluster.close();
    }
}

package io.kvorum.benchmarks.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * A file system on a loop device that can lose power.
 *
 * <p>The {@code shutdown} command of xfs_io stops the file system that contains its target file. Three independent
 * guards protect the machine's own file systems: the target is a randomly named file that exists only in the image; its
 * device is verified first; and the mount point is on a private tmpfs.
 */
final class LoopDisk extends ScratchDisk {
    private final Path marker;

    LoopDisk(PrivateMounts mounts, String name, FileSystemType type, int mebibytes) throws IOException {
        super(mounts, mounts.directory().resolve(name), type.toString(), mebibytes, type.mountOptions);
        marker = root().resolve(UUID.randomUUID().toString());
        requireInImage(root());
        mounts.run("touch", marker);
        mounts.run("sync", "--file-system", marker);
    }

    /** Discards all that has not reached the device, including the unwritten journal. All I/O fails until {@link #remount}. */
    void cutPower() throws IOException {
        mounts.run("xfs_io", "-x", "-c", "shutdown", shutdownTarget());
    }

    Path shutdownTarget() throws IOException {
        requireInImage(root());
        requireInImage(marker);
        return marker;
    }

    private void requireInImage(Path path) throws IOException {
        String device = mounts.run("findmnt", "--noheadings", "--output=SOURCE", "--target", path);
        String loops = mounts.run("losetup", "--list", "--noheadings", "--output=NAME", "--associated", image);
        if (loops.lines().noneMatch(device::equals)) {
            throw new IOException(path + " is on " + device + ", not in the image " + image);
        }
    }

    void remount() throws IOException {
        // Some versions of xfs_io exit with 0 after a failed command, and a clean unmount would then save every write.
        if (acceptsWrites()) {
            throw new IOException("xfs_io did not shut down the file system in " + image);
        }
        close();
        mount();
    }

    private boolean acceptsWrites() {
        try {
            Files.write(mounts.fromOutside(marker), new byte[1]);
            return true;
        } catch (IOException shutDown) {
            return false;
        }
    }
}

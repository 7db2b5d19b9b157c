package io.kvorum.wal.chronicle.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines whether a file system overwrites files in place. */
final class FileSystemKind {
    private static final Logger LOG = LoggerFactory.getLogger(FileSystemKind.class);

    /**
     * File systems that always overwrite in place. Others allocate new blocks: btrfs, ZFS and bcachefs always or after
     * a snapshot, XFS after a reflink copy, and an overlay whenever the underlying file system does.
     */
    private static final Set<String> IN_PLACE = Set.of("ext2", "ext3", "ext4", "tmpfs");

    private static final String BTRFS = "btrfs";
    private static final int COMMAND_SECONDS_MAX = 5;

    private FileSystemKind() {}

    /** Whether overwriting allocated blocks never needs new space, so that writes to mapped memory cannot fail. */
    static boolean writesInPlace(Path directory) {
        return IN_PLACE.contains(of(directory));
    }

    /**
     * On btrfs, disables copy-on-write for new files in a directory, except for blocks that a snapshot shares. A full
     * disk then accepts records as long as the current segment has room. Java cannot set the attribute, so this runs
     * {@code chattr}.
     */
    static void preferInPlace(Path directory) {
        if (!of(directory).equals(BTRFS)) {
            return;
        }
        try {
            Process command = new ProcessBuilder(List.of("chattr", "+C", directory.toString()))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (command.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS) && command.exitValue() == 0) {
                return;
            }
            command.destroy();
        } catch (IOException noSuchProgram) {
            LOG.debug("chattr is not installed", noSuchProgram);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        LOG.info(
                "the log in {} is on btrfs, and copy-on-write could not be disabled (chattr +C); writes will stall earlier when the disk fills up",
                directory);
    }

    private static String of(Path directory) {
        try {
            return Files.getFileStore(directory).type();
        } catch (IOException | SecurityException unknown) {
            return "";
        }
    }
}

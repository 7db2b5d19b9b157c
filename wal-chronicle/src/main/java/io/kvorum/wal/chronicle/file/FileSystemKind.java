package io.kvorum.wal.chronicle.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Recognizes and tunes the file system of a log. */
public final class FileSystemKind {
    private static final Logger LOG = LoggerFactory.getLogger(FileSystemKind.class);

    private static final String BTRFS = "btrfs";
    private static final Set<String> GUARDABLE = Set.of("xfs", "overlay");
    private static final int COMMAND_SECONDS_MAX = 5;

    private FileSystemKind() {}

    /**
     * Whether {@link Writing#GUARDED} keeps mapped writes from running out of space here. XFS needs new space only for the first write to
     * a shared block, and a system call can reserve it. An overlay hides its upper file system, which is usually ext4 or XFS. btrfs, ZFS
     * and APFS can need new space for every write, whatever was reserved before.
     */
    public static boolean isGuardable(Path directory) {
        return GUARDABLE.contains(of(directory));
    }

    /**
     * On btrfs, disables copy-on-write for new files in a directory, except for blocks that a snapshot shares. A full
     * disk then accepts records as long as the current segment has room. Java cannot set the attribute, so this runs
     * {@code chattr}.
     */
    public static void preferInPlace(Path directory) {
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

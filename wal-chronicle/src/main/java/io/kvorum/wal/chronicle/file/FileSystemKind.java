package io.kvorum.wal.chronicle.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a file system does when a file is written over. */
final class FileSystemKind {
    private static final Logger LOG = LoggerFactory.getLogger(FileSystemKind.class);

    /**
     * They write in place, always. Others take new space for old bytes: btrfs, ZFS and bcachefs always or after a snapshot, XFS after a
     * copy that shares its blocks, and an overlay does what the file system below does.
     */
    private static final Set<String> IN_PLACE = Set.of("ext2", "ext3", "ext4", "tmpfs");

    private static final String BTRFS = "btrfs";
    private static final int COMMAND_SECONDS_MAX = 5;

    private FileSystemKind() {}

    /** Whether space that a file was given is its own for good, so that memory mapped to it can always be written. */
    static boolean writesInPlace(Path directory) {
        return IN_PLACE.contains(of(directory));
    }

    /**
     * Asks btrfs to write in place what is made in a directory from now on, as far as no snapshot shares it: a full disk then takes
     * records as long as the present segment has room. Java cannot set the mark, a program can.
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

package io.kvorum.host;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Keeps log files, which contain the names of keys and users, from other users of the machine. */
public final class LogFiles {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

    private LogFiles() {}

    /**
     * Creates a missing file with mode 0600, and gives that mode to a file that all users can read. Any other mode is the operator's
     * choice, such as 0640 for a log collector. Pipes, devices and the files of other users stay as they are.
     */
    public static void prepare(Path file) throws IOException {
        boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        if (Files.notExists(file)) {
            FileAttribute<?>[] mode = posix
                    ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(OWNER_ONLY)}
                    : new FileAttribute<?>[0];
            // Unlike Files.createFile, this follows a dangling link.
            Files.newByteChannel(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND), mode)
                    .close();
        } else if (posix
                && Files.isRegularFile(file)
                && Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
            try {
                Files.setPosixFilePermissions(file, OWNER_ONLY);
            } catch (FileSystemException notOurs) {
                // Only the owner can change the mode, and some file systems have none.
            }
        }
    }
}

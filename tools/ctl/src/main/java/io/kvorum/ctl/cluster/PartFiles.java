package io.kvorum.ctl.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The temporary files of downloads. Each has a unique name, so a command can rename only its own file. Locks merely tell the files of
 * running commands from those of killed ones; where they do not work, no backup is damaged.
 */
final class PartFiles {
    /** Far behind the content, because Windows denies writes to a locked range. */
    private static final long LOCKED_BYTE = 1L << 62;

    /** Leaves room for the suffix in a file name of 255 bytes. */
    private static final int STEM_BYTES_MAX = 234;

    private static final Duration IDLE_MAX = Duration.ofHours(1);

    private PartFiles() {}

    /** Deletes the abandoned temporary files for a target, and returns the name for a new one. */
    static Path prepare(Path target) {
        Path file = target.toAbsolutePath();
        String stem = String.valueOf(file.getFileName());
        while (stem.getBytes(StandardCharsets.UTF_8).length > STEM_BYTES_MAX) {
            stem = stem.substring(0, stem.offsetByCodePoints(stem.length(), -1));
        }
        Pattern names = Pattern.compile(Pattern.quote(stem + ".") + "(kvorum-\\p{XDigit}+\\.)?part");
        Path part = file.resolveSibling(
                stem + ".kvorum-" + UUID.randomUUID().toString().substring(0, 8) + ".part");
        try (DirectoryStream<Path> found = Files.newDirectoryStream(
                part.toAbsolutePath().getParent(),
                path -> names.matcher(path.getFileName().toString()).matches())) {
            found.forEach(PartFiles::deleteIfAbandoned);
        } catch (IOException | DirectoryIteratorException ignored) {
            // A write-only directory can still take the backup.
        }
        return part;
    }

    /** Marks a file as in use until the result is closed, if the file system has locks. */
    static Closeable lock(Path part) {
        Closeable opened = () -> {};
        try {
            FileChannel channel = FileChannel.open(part);
            opened = channel;
            channel.tryLock(LOCKED_BYTE, 1, true);
        } catch (IOException ignored) {
            // Other commands then judge the file by its age.
        }
        return opened;
    }

    private static void deleteIfAbandoned(Path part) {
        try {
            Instant modified = Files.getLastModifiedTime(part).toInstant();
            // The writer of an empty file may not have locked it yet.
            if (modified.plus(IDLE_MAX).isBefore(Instant.now()) || (Files.size(part) > 0 && isUnlocked(part))) {
                Files.delete(part);
            }
        } catch (IOException | OverlappingFileLockException ignored) {
            // The file is in use, has gone, or belongs to another user.
        }
    }

    private static boolean isUnlocked(Path part) throws IOException {
        try (FileChannel channel = FileChannel.open(part, StandardOpenOption.WRITE)) {
            return channel.tryLock(LOCKED_BYTE, 1, false) != null;
        }
    }
}

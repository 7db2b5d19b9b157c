package io.kvorum.spi.volume;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Operations and views that work on every {@link Volume}.
 *
 * @since 1.10
 */
public final class Volumes {
    private Volumes() {}

    /**
     * A view that never changes the disk, so that recovery code can inspect a stopped member. Writes to a file stay in memory until its
     * last handle is closed. Renaming, deleting, locking and creating directories have no effect.
     */
    public static Volume readOnly(Volume volume) {
        return new ReadOnlyVolume(volume);
    }

    /**
     * A view that refuses to open, create, rename or delete anything once {@code directory} has been unmounted, hidden by a mount, moved or
     * deleted, because its path may then lead to other data. A directory that does not exist yet is not pinned.
     */
    public static Volume pinned(Volume volume, Path directory) {
        String pinned = identityOr("", volume, directory);
        return pinned.isEmpty()
                ? volume
                : new VolumeDecorator(volume) {
                    @Override
                    protected Volume checked() throws IOException {
                        if (!identityOr(pinned, volume, directory).equals(pinned)) {
                            throw new IOException(
                                    "a directory was replaced, unmounted or deleted while it was in use: " + directory);
                        }
                        return volume;
                    }
                };
    }

    /** An I/O error does not prove a replacement; the next operation reports a failing disk. */
    private static String identityOr(String fallback, Volume volume, Path directory) {
        try {
            return volume.identity(directory);
        } catch (IOException unknown) {
            return fallback;
        }
    }

    /** A view that skips the syncs of matching files and directories: for unsafe settings, and to show that a test finds a missing sync. */
    public static Volume withoutSyncs(Volume volume, Predicate<Path> skipped) {
        return new VolumeDecorator(volume) {
            @Override
            public VolumeFile open(Path path, Mode mode) throws IOException {
                VolumeFile opened = super.open(path, mode);
                return !skipped.test(path)
                        ? opened
                        : new VolumeFileDecorator(opened) {
                            @Override
                            public void sync() {}
                        };
            }

            @Override
            public void syncDirectory(Path directory) throws IOException {
                if (!skipped.test(directory)) {
                    super.syncDirectory(directory);
                }
            }
        };
    }

    /** Reads a small file. */
    public static byte[] read(Volume volume, Path file) throws IOException {
        try (VolumeFile opened = volume.open(file, Volume.Mode.READ)) {
            ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(opened.length()));
            opened.read(content, 0);
            return Arrays.copyOf(content.array(), content.position());
        }
    }

    /** Creates or replaces a file atomically and durably. A crash may leave a sibling with the suffix {@code .draft}. */
    public static void replace(Volume volume, Path file, byte[] content) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".draft");
        write(volume, draft, content);
        renameDurably(volume, draft, file);
    }

    /** Writes a new file in place of an existing one, and syncs its content but not its name. Not atomic. */
    public static void write(Volume volume, Path file, byte[] content) throws IOException {
        volume.delete(file);
        try (VolumeFile opened = volume.open(file, Volume.Mode.CREATE_NEW)) {
            opened.write(ByteBuffer.wrap(content), 0);
            opened.sync();
        }
    }

    /** Renames a file or directory whose content is already synced, and syncs the parents of both names. */
    public static void renameDurably(Volume volume, Path from, Path to) throws IOException {
        volume.rename(from, to);
        volume.syncDirectory(parent(to));
        if (!parent(from).equals(parent(to))) {
            volume.syncDirectory(parent(from));
        }
    }

    /** Creates a directory and its parents unless they exist, and makes their names durable, except in an unreadable parent. */
    public static void createDirectoryDurably(Volume volume, Path directory) throws IOException {
        Path parent = parent(directory);
        boolean existed;
        try {
            existed = volume.isDirectory(directory);
        } catch (UncheckedIOException inaccessible) {
            throw inaccessible.getCause();
        }
        if (!existed && !parent.equals(directory)) {
            createDirectoryDurably(volume, parent);
            volume.createDirectory(directory);
        }
        try {
            // Also if it existed: a process may have been killed between creating and syncing it.
            volume.syncDirectory(parent);
        } catch (IOException failure) {
            // The parent of a directory that the operator provided may be unreadable, or on a read-only file system.
            if (!existed && !(failure instanceof AccessDeniedException)) {
                throw failure;
            }
        }
    }

    /** Deletes a file, or a directory with its content, without following links and without a sync. The path may be missing. */
    public static void deleteRecursively(Volume volume, Path path) throws IOException {
        try {
            volume.delete(path);
        } catch (DirectoryNotEmptyException notEmpty) {
            for (String name : volume.list(path)) {
                deleteRecursively(volume, path.resolve(name));
            }
            volume.delete(path);
        }
    }

    /** Extends a file with zeros if it is shorter than {@code length}. This reserves no space. */
    public static void extend(VolumeFile file, long length) throws IOException {
        if (file.length() < length) {
            file.write(ByteBuffer.allocate(1), length - 1);
        }
    }

    static Path parent(Path path) {
        return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
    }
}

package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.StorageCorruptionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backend's directory: stores in {@code gen-1}, {@code gen-2}, …, and a file {@code CURRENT} that names the active
 * one. The other stores are temporary; if a crash leaves one behind, the next start deletes it.
 */
final class Generations {
    private static final String CURRENT = "CURRENT";
    private static final String CURRENT_NEXT = "CURRENT.next";
    private static final String PREFIX = "gen-";

    /** Marks a store that has been active, so that a lost {@code CURRENT} is not mistaken for a first start. */
    private static final String USED = "kvorum.used";

    private static final Pattern CONTENT = Pattern.compile("gen-([1-9][0-9]{0,17})\n");

    private final Path root;
    private long current;
    private long allocated;

    Generations(Path root) {
        this.root = root;
    }

    /** The directory of the active store; null if there never was one. */
    @Nullable
    Path current() throws IOException {
        Path file = root.resolve(CURRENT);
        if (!Files.exists(file)) {
            for (Path other : list()) {
                if (Files.exists(other.resolve(USED))) {
                    throw damaged("is missing, but " + other.getFileName() + " contains data");
                }
            }
            return null;
        }
        Matcher name = CONTENT.matcher(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1));
        if (!name.matches()) {
            throw damaged("does not name a store directory");
        }
        current = Long.parseLong(name.group(1));
        Path directory = directory(current);
        if (!Files.exists(directory)) {
            throw damaged("names " + directory.getFileName() + ", which is missing");
        }
        requireManifest(directory);
        return directory;
    }

    /**
     * Checks RocksDB's own CURRENT and MANIFEST files. If one is missing, RocksDB reports only a read error, and might
     * create an empty database.
     */
    private static void requireManifest(Path directory) throws IOException {
        Path name = directory.resolve(CURRENT);
        if (!Files.exists(name)) {
            throw new StorageCorruptionException("file " + name + " is missing, but its directory contains data", null);
        }
        String manifest = new String(Files.readAllBytes(name), StandardCharsets.ISO_8859_1).strip();
        if (!manifest.matches("MANIFEST-[0-9]+")) {
            throw new StorageCorruptionException("file " + name + " does not name a MANIFEST file", null);
        }
        if (!Files.exists(directory.resolve(manifest))) {
            throw new StorageCorruptionException("file " + directory.resolve(manifest) + " is missing", null);
        }
    }

    private StorageCorruptionException damaged(String what) {
        return new StorageCorruptionException("file " + root.resolve(CURRENT) + " " + what, null);
    }

    private List<Path> list() throws IOException {
        try (Stream<Path> entries = Files.list(root)) {
            return entries.filter(entry -> entry.getFileName().toString().startsWith(PREFIX))
                    .toList();
        }
    }

    /** Deletes all stores except the active one. */
    void deleteOthers() throws IOException {
        for (Path other : list()) {
            if (!other.equals(directory(current))) {
                delete(other);
            }
        }
        Files.deleteIfExists(root.resolve(CURRENT_NEXT));
    }

    /** Creates the directory for a new store, with a name that this instance has not allocated before. Thread-safe. */
    synchronized Path allocate() throws IOException {
        allocated = Math.max(allocated, current) + 1;
        Path directory = directory(allocated);
        delete(directory);
        createDirectory(directory);
        return directory;
    }

    /** Writes the file that {@link #switchTo} needs, so that the switch needs no disk space. May be retried after a failure. */
    synchronized void prepareSwitch(Path directory) throws IOException {
        write(root.resolve(CURRENT_NEXT), directory.getFileName() + "\n");
    }

    /** Makes the prepared store in {@code directory} the active one. The switch is durable, and atomic across a crash. */
    synchronized void switchTo(Path directory) throws IOException {
        sync(root);
        Files.move(
                root.resolve(CURRENT_NEXT),
                root.resolve(CURRENT),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        sync(root);
        current = Long.parseLong(directory.getFileName().toString().substring(PREFIX.length()));
        markUsed();
    }

    /** Call only after the switch: a crash before it leaves a store that was never active. */
    void markUsed() throws IOException {
        Path mark = directory(current).resolve(USED);
        if (!Files.exists(mark)) {
            write(mark, "");
            sync(directory(current));
        }
    }

    private Path directory(long of) {
        return root.resolve(PREFIX + of);
    }

    static void write(Path file, String content) throws IOException {
        Files.deleteIfExists(file);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            ByteBuffer bytes = ByteBuffer.wrap(content.getBytes(StandardCharsets.US_ASCII));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    /** Syncs a directory's entries, if the platform supports that. */
    static void sync(Path directory) throws IOException {
        if (isPosix(directory)) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    /** Only the owner can access the directory, whatever the permissions of RocksDB's files are. */
    static void createDirectory(Path directory) throws IOException {
        FileAttribute<?>[] mode = isPosix(directory)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))
                }
                : new FileAttribute<?>[0];
        Files.createDirectories(directory, mode);
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Deletes a directory and its files, if it exists. */
    static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                files.add(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
        Files.deleteIfExists(directory);
    }
}

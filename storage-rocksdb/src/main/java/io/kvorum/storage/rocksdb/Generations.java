package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

    private final Volume volume;
    private final Path root;
    private long current;
    private long allocated;

    Generations(Volume volume, Path root) {
        this.volume = volume;
        this.root = root;
    }

    /** The directory of the active store; null if there never was one. */
    @Nullable
    Path current() throws IOException {
        Path file = root.resolve(CURRENT);
        if (!Volume.local().exists(file)) {
            for (Path other : list()) {
                if (Volume.local().exists(other.resolve(USED))) {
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
        if (!Volume.local().exists(directory)) {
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
        if (!Volume.local().exists(name)) {
            throw new StorageCorruptionException("file " + name + " is missing, but its directory contains data", null);
        }
        String manifest = new String(Files.readAllBytes(name), StandardCharsets.ISO_8859_1).strip();
        if (!manifest.matches("MANIFEST-[0-9]+")) {
            throw new StorageCorruptionException("file " + name + " does not name a MANIFEST file", null);
        }
        if (!Volume.local().exists(directory.resolve(manifest))) {
            throw new StorageCorruptionException("file " + directory.resolve(manifest) + " is missing", null);
        }
    }

    private StorageCorruptionException damaged(String what) {
        return new StorageCorruptionException("file " + root.resolve(CURRENT) + " " + what, null);
    }

    private List<Path> list() throws IOException {
        return volume.list(root).stream()
                .filter(name -> name.startsWith(PREFIX))
                .map(root::resolve)
                .toList();
    }

    /** Deletes all stores except the active one. */
    void deleteOthers() throws IOException {
        for (Path other : list()) {
            if (!other.equals(directory(current))) {
                delete(other);
            }
        }
        volume.delete(root.resolve(CURRENT_NEXT));
    }

    /** Creates the directory for a new store, with a name that this instance has not allocated before. Thread-safe. */
    synchronized Path allocate() throws IOException {
        allocated = Math.max(allocated, current) + 1;
        Path directory = directory(allocated);
        delete(directory);
        volume.createDirectory(directory);
        return directory;
    }

    /** Writes the file that {@link #switchTo} needs, so that the switch needs no disk space. May be retried after a failure. */
    synchronized void prepareSwitch(Path directory) throws IOException {
        write(root.resolve(CURRENT_NEXT), directory.getFileName() + "\n");
    }

    /** Makes the prepared store in {@code directory} the active one. The switch is durable, and atomic across a crash. */
    synchronized void switchTo(Path directory) throws IOException {
        volume.syncDirectory(root);
        Volumes.renameDurably(volume, root.resolve(CURRENT_NEXT), root.resolve(CURRENT));
        current = Long.parseLong(directory.getFileName().toString().substring(PREFIX.length()));
        markUsed();
    }

    /** Call only after the switch: a crash before it leaves a store that was never active. */
    void markUsed() throws IOException {
        Path mark = directory(current).resolve(USED);
        if (!Volume.local().exists(mark)) {
            write(mark, "");
            volume.syncDirectory(directory(current));
        }
    }

    private Path directory(long of) {
        return root.resolve(PREFIX + of);
    }

    void write(Path file, String content) throws IOException {
        Volumes.write(volume, file, content.getBytes(StandardCharsets.US_ASCII));
    }

    /** Deletes a store, if it exists. */
    void delete(Path directory) throws IOException {
        Volumes.deleteRecursively(volume, directory);
    }
}

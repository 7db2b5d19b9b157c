package io.kvorum.archive.store;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeOutputStream;
import io.kvorum.spi.volume.Volumes;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Keeps each object in a file with mode 0600, in directories with mode 0700. */
final class DirectoryStore implements ObjectStore {
    /** Holds files until they are complete. No object has such a name. */
    private static final String INCOMING = "_incoming";

    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);
    private static final int BUFFER_BYTES = 64 << 10;

    private final Volume volume = Volume.local();
    private final Path root;

    DirectoryStore(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    static DirectoryStore of(URI url) {
        if (url.getRawAuthority() != null || url.getRawQuery() != null || url.getRawFragment() != null) {
            throw new IllegalArgumentException(
                    "a file URL has three slashes and an absolute path, as in file:///backup/kvorum");
        }
        return new DirectoryStore(path(url));
    }

    /** Unlike {@code Path.of}, {@link File} accepts the slash before the drive in {@code file:///C:/backup}. */
    static Path path(URI url) {
        return new File(url.getPath()).toPath();
    }

    @Override
    public void put(String name, Content content) throws IOException {
        write(name, content, Optional.empty());
    }

    /**
     * If the file system is unmounted, no new tree may be created in the empty mount point, and a write that races with the unmount must
     * fail.
     */
    @Override
    public void putBeside(String anchor, String name, Content content) throws IOException {
        write(name, content, Optional.of(root.resolve(anchor)));
    }

    private static void requireExists(Optional<Path> anchor) throws IOException {
        try {
            if (anchor.isPresent()) {
                Files.readAttributes(anchor.get(), BasicFileAttributes.class);
            }
        } catch (NoSuchFileException missing) {
            throw new IOException(missing.getFile() + " has disappeared; check that the archive is mounted");
        }
    }

    private void write(String name, Content content, Optional<Path> anchor) throws IOException {
        requireExists(anchor);
        Path incoming = root.resolve(INCOMING);
        createDirectory(incoming);
        deleteAbandoned(incoming);
        Path part = Files.createTempFile(incoming, null, null); // Mode 0600
        try {
            try (VolumeFile file = volume.open(part, Volume.Mode.WRITE)) {
                OutputStream out = new BufferedOutputStream(new VolumeOutputStream(file, 0), BUFFER_BYTES);
                content.writeTo(out);
                out.flush();
                file.sync();
            }
            Path target = root.resolve(name);
            Path directory = Objects.requireNonNull(target.getParent());
            requireExists(anchor);
            createDirectory(directory);
            volume.rename(part, target);
            volume.syncDirectory(directory);
            requireExists(anchor);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** A writer that was killed leaves its file behind. */
    private static void deleteAbandoned(Path incoming) throws IOException {
        long limit = Instant.now().minus(ABANDONED_AFTER).toEpochMilli();
        for (Path part : children(incoming)) {
            if (part.toFile().lastModified() < limit) {
                Files.deleteIfExists(part);
            }
        }
    }

    private void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Volumes.createDirectoryDurably(volume, directory);
        }
    }

    @Override
    public InputStream get(String name) throws IOException {
        return Files.newInputStream(root.resolve(name));
    }

    /** A directory can only be read in full, so there is one page. */
    @Override
    public List<Listed> listPage(String prefix, String after) throws IOException {
        List<Listed> found = new ArrayList<>();
        collect(prefix, after, found);
        found.sort(Comparator.comparing(Listed::name));
        return found;
    }

    /** The second pass finds a merged segment whose parts were deleted during the first. */
    @Override
    public List<Listed> list(String prefix, String after) throws IOException {
        List<Listed> all = new ArrayList<>(listPage(prefix, after));
        if (!all.isEmpty()) {
            all.addAll(listPage(prefix, all.get(all.size() - 1).name()));
        }
        return all;
    }

    private void collect(String prefix, String after, List<Listed> found) throws IOException {
        for (Path file : children(root.resolve(prefix))) {
            String name = prefix + file.getFileName();
            if (name.compareTo(after) <= 0 && !after.startsWith(name)) {
                continue;
            }
            BasicFileAttributes attributes;
            try {
                attributes = Files.readAttributes(file, BasicFileAttributes.class);
            } catch (NoSuchFileException deletedMeanwhile) {
                continue;
            }
            if (attributes.isDirectory()) {
                collect(name + "/", after, found);
            } else if (name.compareTo(after) > 0) {
                found.add(new Listed(name, attributes.size()));
            }
        }
    }

    private static List<Path> children(Path directory) throws IOException {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            files.forEach(children::add);
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (DirectoryIteratorException failure) {
            throw new IOException("cannot list " + directory, failure);
        }
        children.sort(null); // A listing must read log/ after base/ and hash/
        return children;
    }

    @Override
    public void delete(String name) throws IOException {
        Path path = root.resolve(name);
        Files.deleteIfExists(path);
        for (Path directory = path.getParent();
                directory != null && !directory.equals(root);
                directory = directory.getParent()) {
            try {
                Files.deleteIfExists(directory);
            } catch (DirectoryNotEmptyException inUse) {
                return;
            }
        }
    }
}

package io.kvorum.storage.rocksdb;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Opens a copy of an offline storage in a temporary directory. SST files are immutable, so they are linked, and only
 * the other, small files are copied. Writes to the copy never change the original directory.
 */
final class LinkedCopy extends StorageDecorator {
    private static final String SST_SUFFIX = ".sst";

    private final Path copy;

    private LinkedCopy(StorageBackend backend, Path copy) {
        super(backend);
        this.copy = copy;
    }

    /** @param opener opens the storage in a context's directory */
    static StorageBackend open(StorageContext context, Function<StorageContext, StorageBackend> opener) {
        Path copy;
        try {
            copy = Files.createTempDirectory("kvorum-rocksdb-");
        } catch (IOException failed) {
            throw new ComponentException("cannot create a temporary directory: " + failed, failed);
        }
        try {
            link(context.directory(), copy);
            return new LinkedCopy(opener.apply(new CopyContext(context, copy)), copy);
        } catch (IOException | UncheckedIOException failed) {
            delete(copy);
            throw new ComponentException("cannot read " + context.directory() + ": " + failed.getMessage(), failed);
        } catch (RuntimeException failed) {
            delete(copy);
            throw failed;
        }
    }

    private static void link(Path from, Path to) throws IOException {
        if (!Volume.local().exists(from)) {
            return;
        }
        try (Stream<Path> all = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.skip(1).toList()) {
                Path target = to.resolve(from.relativize(file).toString());
                if (file.getFileName().toString().endsWith(SST_SUFFIX)) {
                    linkOrCopy(file.toAbsolutePath(), target);
                } else {
                    Files.copy(file, target);
                }
            }
        }
    }

    private static void linkOrCopy(Path file, Path target) throws IOException {
        try {
            Files.createSymbolicLink(target, file);
        } catch (UnsupportedOperationException | IOException notAllowed) {
            // For example on Windows, where most users cannot create symbolic links
            Files.copy(file, target);
        }
    }

    private static void delete(Path copy) {
        try {
            Volumes.deleteRecursively(Volume.local(), copy);
        } catch (IOException left) {
            throw new ComponentException("cannot delete the temporary files in " + copy, left);
        }
    }

    @Override
    public void close() {
        super.close();
        delete(copy);
    }

    private record CopyContext(StorageContext context, Path directory) implements StorageContext {
        @Override
        public NodeRuntime runtime() {
            return context.runtime();
        }

        @Override
        public Volume volume() {
            return Volumes.pinned(Volume.local(), directory);
        }

        @Override
        public List<Keyspace> keyspaces() {
            return context.keyspaces();
        }

        @Override
        public long valueBytesRequired() {
            return context.valueBytesRequired();
        }
    }
}

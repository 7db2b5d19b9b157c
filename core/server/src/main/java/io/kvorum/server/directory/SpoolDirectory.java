package io.kvorum.server.directory;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.snapshot.SpoolFile;
import io.kvorum.state.snapshot.SpoolFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Spools of snapshots as files of one directory.
 *
 * <p>Nobody needs them to be durable, but what is written goes on to the disk in small pieces, and who writes waits for
 * each: else the system keeps it back and writes it all at once later, and the log's sync waits behind a gigabyte.
 */
public final class SpoolDirectory implements SpoolFiles {
    private static final int PIECE_BYTES = 4 << 20;

    private final Path directory;
    private final Clock clock;
    private final Metrics.Histogram syncs;

    /** Uses an existing directory in which nobody else writes. */
    public SpoolDirectory(Path directory, NodeRuntime runtime) {
        this.directory = directory;
        this.clock = runtime.clock();
        this.syncs = runtime.metrics()
                .histogram(
                        "etcd_snap_db_fsync_duration_seconds",
                        "The latency distributions of fsyncing .snap.db file",
                        Metrics.doublingBuckets(0.001, 14));
    }

    @Override
    public SpoolFile create(String name) {
        Path file = directory.resolve(name);
        try {
            Files.deleteIfExists(file);
            return new Spool(
                    file,
                    OwnerOnly.open(
                            file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE));
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot create snapshot file " + file, failure);
        }
    }

    @Override
    public long usableBytes() {
        try {
            return Files.getFileStore(directory).getUsableSpace();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot determine the free space in " + directory, failure);
        }
    }

    @Override
    public void deleteAll() {
        try (Stream<Path> entries = Files.list(directory)) {
            List<Path> files = entries.toList();
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot clear the snapshot spool directory " + directory, failure);
        }
    }

    private final class Spool implements SpoolFile {
        private final Path file;
        private final FileChannel channel;
        private volatile long size;
        private long handedOn;

        Spool(Path file, FileChannel channel) {
            this.file = file;
            this.channel = channel;
        }

        @Override
        public void append(ByteBuffer bytes) {
            try {
                long position = size;
                while (bytes.hasRemaining()) {
                    position += channel.write(bytes, position);
                }
                if (position - handedOn >= PIECE_BYTES) {
                    long begun = clock.nanoseconds();
                    channel.force(false);
                    syncs.observe((clock.nanoseconds() - begun) / 1e9);
                    handedOn = position;
                }
                size = position;
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot write to " + file, failure);
            }
        }

        @Override
        public int read(long position, ByteBuffer target) {
            return FileBytes.read(file, channel, position, target);
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public void delete() {
            try {
                channel.close();
                Files.deleteIfExists(file);
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot delete " + file, failure);
            }
        }
    }
}

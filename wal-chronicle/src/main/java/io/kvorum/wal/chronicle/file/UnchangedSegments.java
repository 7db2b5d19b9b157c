package io.kvorum.wal.chronicle.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Read-only access to a log's files. Recovery normally records the end of the log on disk and deletes unneeded files. A
 * reader that only extracts records needs neither, so all modifications are ignored.
 */
public final class UnchangedSegments implements SegmentFiles {
    @Override
    public void createDirectory(Path directory) {}

    @Override
    public List<String> list(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public void create(Path file) {}

    @Override
    public void allocate(Path file, long used, long bytes) {}

    @Override
    public void replace(Path file, byte[] content) {}

    @Override
    public SegmentFile open(Path file) throws IOException {
        return new ReadFile(FileChannel.open(file, StandardOpenOption.READ));
    }

    @Override
    public void protect(Path segmentDirectory) {}

    @Override
    public SegmentAppender appender(Path segmentDirectory, long segmentBytes) {
        throw new UnsupportedOperationException("nothing is appended to a log that is only read");
    }

    @Override
    public void deleteTable(Path segmentDirectory) {}

    @Override
    public void syncDirectory(Path directory) {}

    @Override
    public void delete(Path segmentDirectory) {}

    @Override
    public long usableBytes(Path directory) {
        return 0;
    }

    private record ReadFile(FileChannel channel) implements SegmentFile {
        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            return channel.read(target, position);
        }

        @Override
        public void write(ByteBuffer source, long position) {
            source.position(source.limit());
        }

        @Override
        public void force(boolean withMetadata) {}

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}

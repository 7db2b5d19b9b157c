package io.kvorum.wal.chronicle.file;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The file of the active segment. Reads and syncs first flush the appender's buffer. */
public record FlushedFile(SegmentFile file, SegmentAppender appender) implements SegmentFile {
    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        appender.flush();
        return file.read(target, position);
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        file.write(source, position);
    }

    @Override
    public void force(boolean withMetadata) throws IOException {
        appender.flush();
        file.force(withMetadata);
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

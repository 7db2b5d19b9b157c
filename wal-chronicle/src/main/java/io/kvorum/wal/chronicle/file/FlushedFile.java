package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFileDecorator;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The file of the active segment. Reads and syncs first flush the appender's buffer. */
public final class FlushedFile extends VolumeFileDecorator {
    private final SegmentAppender appender;

    public FlushedFile(VolumeFile file, SegmentAppender appender) {
        super(file);
        this.appender = appender;
    }

    @Override
    public boolean read(ByteBuffer target, long position) throws IOException {
        appender.flush();
        return file.read(target, position);
    }

    @Override
    public void sync() throws IOException {
        appender.flush();
        file.sync();
    }
}

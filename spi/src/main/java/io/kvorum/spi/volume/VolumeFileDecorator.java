package io.kvorum.spi.volume;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Delegates to another file, as a base class for files that modify or observe it.
 *
 * @since 1.10
 */
public class VolumeFileDecorator implements VolumeFile {
    protected final VolumeFile file;

    public VolumeFileDecorator(VolumeFile file) {
        this.file = file;
    }

    @Override
    public long length() throws IOException {
        return file.length();
    }

    @Override
    public boolean read(ByteBuffer target, long position) throws IOException {
        return file.read(target, position);
    }

    @Override
    public void write(ByteBuffer source, long position) throws IOException {
        file.write(source, position);
    }

    @Override
    public void truncate(long length) throws IOException {
        file.truncate(length);
    }

    @Override
    public void sync() throws IOException {
        file.sync();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

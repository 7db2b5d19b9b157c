package io.kvorum.storage.mapdb.page;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** A file of pages. Writes belong to one thread at a time; reads come from any thread, and may run beside them. */
final class PageFile implements AutoCloseable {
    private static final long STEP_SMALL = 1L << 20;
    private static final long STEP_LARGE = 1L << 24;

    private final Volume files;
    private final Path path;
    private final VolumeFile file;
    private final VolumeFile reader;
    private volatile long length;

    /** The file has only holes from here on, which {@link #ensureLength} has made. */
    private volatile long writtenLength;

    /** Opens it; it is made if it is missing. */
    PageFile(Volume files, Path path) throws IOException {
        this.files = files;
        this.path = path;
        this.file = files.open(path, Volume.Mode.CREATE);
        this.reader = files.open(path, Volume.Mode.READ_UNINTERRUPTIBLY);
        this.length = file.length() / Page.SIZE * Page.SIZE;
        this.writtenLength = length;
    }

    long length() {
        return length;
    }

    /** Whether a page lies behind all that the file had when it was opened, and all that was written since. */
    boolean isUnwritten(long number) {
        return number << Page.SHIFT >= writtenLength;
    }

    /** Makes room up to {@code bytes}, in steps, since each changes what the file system keeps of the file. */
    void ensureLength(long bytes) throws IOException {
        if (bytes > length) {
            long step = bytes < STEP_LARGE ? STEP_SMALL : STEP_LARGE;
            long grown = (bytes + step - 1) / step * step;
            Volumes.extend(file, grown);
            length = grown;
        }
    }

    /** Writes whole pages at a place that {@link #ensureLength} made. */
    void write(ByteBuffer pages, long firstPage) throws IOException {
        writtenLength = Math.max(writtenLength, (firstPage << Page.SHIFT) + pages.remaining());
        file.write(pages, firstPage << Page.SHIFT);
    }

    void sync() throws IOException {
        file.sync();
    }

    /** A copy of a page as it is now; null if the disk does not give it, or somebody cut the file. */
    byte[] copyPage(long number, byte[] copy) {
        try {
            return reader.read(ByteBuffer.wrap(copy), number << Page.SHIFT) ? copy : null;
        } catch (IOException unreadable) {
            return null;
        }
    }

    /** Closes and deletes the file. */
    void discard() throws IOException {
        close();
        endReading();
        files.delete(path);
    }

    void endReading() throws IOException {
        reader.close();
    }

    /** Ends writing. */
    @Override
    public void close() throws IOException {
        file.close();
    }
}

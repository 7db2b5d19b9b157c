package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets Chronicle write a segment on a file system where overwriting can need new space, as on XFS after a reflink copy. A write to
 * mapped memory that finds no space is fatal, whereas a system call returns an error. So when space gets low, a {@link ChannelAppender}
 * writes the rest of the segment.
 *
 * <p>The free space does not reflect all quotas, so each check also rewrites the pages that Chronicle updates with system calls, which
 * reserves their space. {@link ChronicleAppender} does that for the pages of the records. A flush reads back what Chronicle has written, in
 * case a write has failed nevertheless.
 */
final class GuardedAppender implements SegmentAppender {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedAppender.class);

    /** Far more than the pages of one append can need, because other processes may take space between the check and the write. */
    private static final long FREE_BYTES_MIN = 64L << 20;

    /** No mapped write relies on an older check. Checking before every record would cost more than the mapped write itself. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Volume files;
    private final Path directory;
    private final SegmentAppender mapped;
    private final FirstPage header;
    private final FirstPage table;
    private final LongSupplier nanoTime;

    // Guarded by this: the writer appends, and a thread that syncs or reads flushes first
    private final ReadBack readBack = new ReadBack();
    private SegmentAppender current;
    private long checkedAt;

    /** @param mapped has not appended yet */
    GuardedAppender(Volume files, Path directory, SegmentAppender mapped, LongSupplier nanoTime) {
        this.files = files;
        this.directory = directory;
        this.mapped = mapped;
        this.header = new FirstPage(SegmentLayout.file(directory));
        this.table = new FirstPage(directory.resolve(SegmentLayout.CHRONICLE_TABLE));
        this.nanoTime = nanoTime;
        this.current = mapped;
        this.checkedAt = nanoTime.getAsLong() - CHECK_NANOS;
    }

    /** Whether the disk has enough free space for mapped writes to a segment. Logs it if not. */
    static boolean hasRoom(Volume files, Path directory) {
        if (files.usableBytes(directory) >= FREE_BYTES_MIN) {
            return true;
        }
        logBypass(directory, "less than " + (FREE_BYTES_MIN >> 20) + " MiB of disk space is free");
        return false;
    }

    private static void logBypass(Path directory, String reason) {
        LOG.info(
                "log segment {} uses system calls instead of Chronicle Queue: {};"
                        + " segments that are prepared after space has returned use Chronicle Queue again",
                directory,
                reason);
    }

    @Override
    public synchronized long append(byte[] head, int headOffset, int headLength, Bytes... payload)
            throws VolumeFullException {
        if (current == mapped) {
            long end = mapped.end();
            // Chronicle creates the file with the first document, so nothing can take over before that.
            boolean first = end == 0;
            try {
                if (first || checkSpace()) {
                    long position = mapped.append(head, headOffset, headLength, payload);
                    readBack.expect(position, head, headOffset, headLength, payload);
                    return position;
                }
            } catch (UncheckedIOException failure) {
                if (first || !(failure.getCause() instanceof VolumeFullException full)) {
                    throw failure;
                }
                logBypass(directory, full.getMessage());
            }
            current = new ChannelAppender(header.file(), end);
        }
        return current.append(head, headOffset, headLength, payload);
    }

    private boolean checkSpace() {
        long now = nanoTime.getAsLong();
        if (now - checkedAt >= CHECK_NANOS) {
            if (!hasRoom(files, directory)) {
                return false;
            }
            header.rewrite();
            table.rewrite();
            checkedAt = now;
        }
        return true;
    }

    /** Neither appender buffers anything. */
    @Override
    public synchronized void flush() throws IOException {
        mapped.flush();
        if (readBack.isPending() && !readBack.verify(header.file())) {
            throw new IOException(
                    "a write to mapped memory did not reach " + directory + "; check the free disk space");
        }
    }

    @Override
    public synchronized long end() {
        return current.end();
    }

    /** The second appender has no file of its own. */
    @Override
    public synchronized void close() {
        try (mapped;
                header;
                table) {}
    }

    /** The first page of one of Chronicle's files. Its first byte, a part of the header's length, never changes. */
    private final class FirstPage implements AutoCloseable {
        private final Path path;
        private final ByteBuffer firstByte = ByteBuffer.allocate(1);
        private VolumeFile opened;

        FirstPage(Path path) {
            this.path = path;
        }

        VolumeFile file() {
            try {
                if (opened == null) {
                    opened = files.open(path, Volume.Mode.WRITE);
                    opened.read(firstByte, 0);
                }
                return opened;
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot read " + path, failure);
            }
        }

        void rewrite() {
            try {
                file().write(firstByte.clear(), 0);
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot write to " + path, failure);
            }
        }

        @Override
        public void close() {
            try {
                if (opened != null) {
                    opened.close();
                }
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot close " + path, failure);
            }
        }
    }
}

package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets Chronicle write a segment on a file system where overwriting can need new space, as on XFS after a reflink copy. A write to
 * mapped memory that finds no space is fatal, whereas a system call returns an error. So when space gets low, a {@link ChannelAppender}
 * writes the rest of the segment.
 *
 * <p>The free space is checked before each record. It does not reflect all quotas, so after each flush the pages that Chronicle updates
 * are also rewritten with system calls, which reserves their space. {@link ChronicleAppender} does that for the pages of the records.
 */
final class GuardedAppender implements SegmentAppender {
    private static final Logger LOG = LoggerFactory.getLogger(GuardedAppender.class);

    /** Far more than the pages of one append can need, because other processes may take space between the check and the write. */
    private static final long FREE_BYTES_MIN = 64L << 20;

    private final Volume files;
    private final Path directory;
    private final SegmentAppender mapped;
    private final FirstPage header;
    private final FirstPage table;
    private SegmentAppender current;
    private volatile boolean flushed;

    /** @param mapped has not appended yet */
    GuardedAppender(Volume files, Path directory, SegmentAppender mapped) {
        this.files = files;
        this.directory = directory;
        this.mapped = mapped;
        this.header = new FirstPage(SegmentLayout.file(directory));
        this.table = new FirstPage(directory.resolve(SegmentLayout.CHRONICLE_TABLE));
        this.current = mapped;
    }

    /** Whether the disk has enough free space for mapped writes to a segment. Logs it if not. */
    static boolean hasRoom(Volume files, Path directory) {
        if (files.usableBytes(directory) >= FREE_BYTES_MIN) {
            return true;
        }
        logBypass(directory, "less than " + (FREE_BYTES_MIN >> 20) + " MiB are free");
        return false;
    }

    private static void logBypass(Path directory, String reason) {
        LOG.info("log segment {} uses system calls instead of Chronicle Queue: {}", directory, reason);
    }

    @Override
    public long append(byte[] head, int headOffset, int headLength, Bytes... payload) throws VolumeFullException {
        long end = current.end();
        // Chronicle creates the file with the first document, so nothing can take over before that.
        if (current == mapped && end != 0) {
            try {
                if (hasRoom(files, directory)) {
                    reservePages();
                    return mapped.append(head, headOffset, headLength, payload);
                }
            } catch (UncheckedIOException failure) {
                if (!(failure.getCause() instanceof VolumeFullException full)) {
                    throw failure;
                }
                logBypass(directory, full.getMessage());
            }
            current = new ChannelAppender(header.file(), end);
        }
        return current.append(head, headOffset, headLength, payload);
    }

    private void reservePages() {
        if (flushed) {
            flushed = false;
            header.rewrite();
            table.rewrite();
        }
    }

    /** Neither appender buffers anything. */
    @Override
    public void flush() throws IOException {
        flushed = true;
        mapped.flush();
    }

    @Override
    public long end() {
        return current.end();
    }

    /** The second appender has no file of its own. */
    @Override
    public void close() {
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

package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import net.openhft.chronicle.core.time.TimeProvider;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.RollCycle;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;

/** A queue of one cycle that never rolls, and its appender. Beside {@link ChronicleWarnings}, the only place that names Chronicle's classes. */
final class ChronicleAppender implements SegmentAppender {
    private static final int INDEX_COUNT = 8;

    /**
     * More than the records of the largest segment. The log never reads Chronicle's index, and this way an append changes only the
     * record's pages and the first page of each file, which {@link GuardedAppender} relies on.
     */
    private static final int INDEX_SPACING = 1 << 25;

    /** Nobody else ever holds the queue's locks, so waiting for one longer only delays the error. */
    private static final long LOCK_TIMEOUT_MS = 50;

    private final SingleChronicleQueue queue;
    private final ExcerptAppender appender;
    private final NextPages pages;
    private final Path directory;
    private long end;
    private byte lastByte;
    private volatile boolean flushed;

    ChronicleAppender(Volume files, Path directory, long segmentBytes) {
        this.directory = directory;
        ChronicleWarnings.suppress();
        pages = new NextPages(files, SegmentLayout.file(directory), segmentBytes);
        queue = SingleChronicleQueueBuilder.binary(directory)
                .blockSize(segmentBytes)
                .rollCycle(new SingleCycle())
                .indexCount(INDEX_COUNT)
                .indexSpacing(INDEX_SPACING)
                .timeProvider(() -> 0)
                .syncMode(net.openhft.chronicle.bytes.SyncMode.NONE)
                .timeoutMS(LOCK_TIMEOUT_MS)
                .build();
        try {
            appender = queue.createAppender();
            // Prepared on one lane, used on another; the hand-over is safely published by the supply of segments
            appender.singleThreadedCheckDisabled(true);
        } catch (Throwable failure) {
            queue.close();
            throw failure;
        }
    }

    @Override
    public long append(byte[] head, int headOffset, int headLength, Bytes... payload) {
        long previousEnd = end;
        if (flushed && previousEnd != 0) {
            flushed = false;
            awaitWritable();
        }
        long position = write(head, headOffset, headLength, payload);
        try {
            if (previousEnd == 0) {
                restrictPermissions();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        return position;
    }

    /**
     * Rewrites the last byte of the file's content through a system call. A frozen file system blocks that call, and only this thread waits.
     * If it blocked a write to mapped memory instead, the thread could reach no safepoint, and the whole JVM would stop.
     */
    private void awaitWritable() {
        try {
            pages.file().write(ByteBuffer.wrap(new byte[] {lastByte}), end - 1);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write to " + directory, failure);
        }
    }

    /** Chronicle creates world-readable files with the first record. */
    private void restrictPermissions() throws IOException {
        for (String name : Volume.local().list(directory)) {
            var view = Files.getFileAttributeView(directory.resolve(name), PosixFileAttributeView.class);
            if (view != null) {
                view.setPermissions(PosixFilePermissions.fromString("rw-------"));
            }
        }
    }

    private long write(byte[] head, int headOffset, int headLength, Bytes... payload) {
        try (DocumentContext document = appender.writingDocument()) {
            try {
                net.openhft.chronicle.bytes.Bytes<?> bytes = document.wire().bytes();
                long position = bytes.writePosition();
                pages.bring(position, headLength);
                bytes.write(head, headOffset, headLength);
                for (Bytes part : payload) {
                    pages.bring(bytes.writePosition(), part.length());
                    bytes.write(part.array(), part.offset(), part.length());
                }
                end = bytes.writePosition();
                lastByte = bytes.readByte(end - 1);
                return position;
            } catch (Throwable failure) {
                // Closing would otherwise publish the part that was written
                document.rollbackOnClose();
                throw failure;
            }
        }
    }

    /** What was appended is in mapped memory, which is the file's. */
    @Override
    public void flush() {
        flushed = true;
    }

    @Override
    public long end() {
        return end;
    }

    @Override
    public void close() {
        queue.close();
        pages.close();
    }

    /** All time is cycle 0. */
    private static final class SingleCycle implements RollCycle {
        private static final int SEQUENCE_BITS = 40;
        private static final int DAY_MS = 86_400_000;

        @Override
        public String format() {
            return "yyyyMMdd";
        }

        @Override
        public int lengthInMillis() {
            return DAY_MS;
        }

        @Override
        public int defaultIndexCount() {
            return INDEX_COUNT;
        }

        @Override
        public int defaultIndexSpacing() {
            return INDEX_SPACING;
        }

        @Override
        public int current(TimeProvider time, long epoch) {
            return 0;
        }

        @Override
        public long toIndex(int cycle, long sequence) {
            return ((long) cycle << SEQUENCE_BITS) + sequence;
        }

        @Override
        public long toSequenceNumber(long index) {
            return index & ((1L << SEQUENCE_BITS) - 1);
        }

        @Override
        public int toCycle(long index) {
            return (int) (index >> SEQUENCE_BITS);
        }

        @Override
        public long maxMessagesPerCycle() {
            return 1L << SEQUENCE_BITS;
        }
    }
}

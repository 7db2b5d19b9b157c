package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the same documents as Chronicle, with system calls instead of mapped memory. This needs no JVM flag, and is
 * safe on file systems that can run out of space even in a preallocated file: a system call then returns an error,
 * whereas a write to mapped memory crashes the process.
 *
 * <p>If writes cannot run out of space, documents are buffered, and written before the next sync or when the buffer is full.
 */
final class ChannelAppender implements SegmentAppender {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelAppender.class);
    private static final int PAGE_BYTES = 4096;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final VolumeFile file;
    private final boolean gathers;

    // All guarded by this: the writer appends, and a thread that syncs or reads flushes the buffer first

    /** The bytes that have not been written to the file yet; empty between two appends unless documents are buffered until a flush. */
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    /** The file position of the buffer's first byte. */
    private long position;

    /** The file position of the next document's length field. */
    private long next;

    private long end;

    /** All bytes before this position were written at least once. Those after {@link #next} are zeros, unless a write failed. */
    private long written;

    private boolean dirty;

    /** The failure that lost buffered documents. All later appends and flushes fail too. */
    private IOException loss;

    /**
     * @param file must be empty
     * @param gathers whether documents may wait for {@link #flush}: only if the file is preallocated and is overwritten
     *     in place
     */
    ChannelAppender(VolumeFile file, boolean gathers) {
        this.file = file;
        this.gathers = gathers;
    }

    /** Continues a file whose last document ends at {@code end}, and writes each document at once. */
    ChannelAppender(VolumeFile file, long end) {
        this(file, false);
        this.end = end;
        this.next = DocumentFrame.aligned(end);
        this.written = end;
    }

    @Override
    public synchronized long append(byte[] head, int headOffset, int headLength, Bytes... payload)
            throws VolumeFullException {
        int length = headLength;
        for (Bytes part : payload) {
            length += part.length();
        }
        long document = next + DocumentFrame.LENGTH_BYTES;
        try {
            requireNoLoss();
            beginDocument(length);
            put(head, headOffset, headLength);
            for (Bytes part : payload) {
                put(part.array(), part.offset(), part.length());
            }
            if (!gathers) {
                flush();
            }
        } catch (VolumeFullException full) {
            dirty = true;
            buffer.clear();
            eraseLengthField();
            throw full;
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write to a log segment", failure);
        }
        end = document + length;
        next = DocumentFrame.next(document - DocumentFrame.LENGTH_BYTES, length);
        return document;
    }

    private void beginDocument(int length) throws IOException {
        if (buffer.position() == 0) {
            position = next;
        }
        put(ZEROS, 0, (int) (next - position - buffer.position()));
        if (buffer.remaining() < DocumentFrame.LENGTH_BYTES) {
            drain();
        }
        buffer.putInt(length);
    }

    /**
     * Erases the length field of a partially written document, so that readers ignore it until the next document
     * overwrites it. If even that write fails, recovery correctly treats the document as never synced.
     */
    private void eraseLengthField() {
        try {
            file.write(ByteBuffer.allocate(DocumentFrame.LENGTH_BYTES), next);
        } catch (IOException stillFull) {
            LOG.debug("cannot erase a partially written record because the disk is full", stillFull);
        }
    }

    @Override
    public synchronized void flush() throws IOException {
        requireNoLoss();
        if (buffer.position() > 0) {
            padWithZeros(position + buffer.position());
            drain();
            dirty = false;
        }
    }

    private void requireNoLoss() throws IOException {
        if (loss != null) {
            throw new IOException("buffered records could not be written to the segment: " + loss.getMessage(), loss);
        }
    }

    /** Pads a new page with zeros, so that the kernel need not first read the page, which may no longer be cached. */
    private void padWithZeros(long documentEnd) throws IOException {
        long target = documentEnd;
        if (documentEnd > written) {
            target = (documentEnd + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
        } else if (dirty) {
            target = written;
        }
        for (long left = target - documentEnd; left > 0; left -= PAGE_BYTES) {
            put(ZEROS, 0, (int) Math.min(left, PAGE_BYTES));
        }
    }

    private void put(byte[] source, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (!buffer.hasRemaining()) {
                drain();
            }
            int piece = Math.min(buffer.remaining(), length - done);
            buffer.put(source, offset + done, piece);
            done += piece;
        }
    }

    private void drain() throws IOException {
        buffer.flip();
        int bytes = buffer.remaining();
        // Updated first, because a failed write may be partial
        written = Math.max(written, position + bytes);
        try {
            file.write(buffer, position);
        } catch (IOException failure) {
            if (gathers) {
                loss = failure;
                requireNoLoss();
            }
            throw failure;
        }
        position += bytes;
        buffer.clear();
    }

    /** Called by the writer thread. */
    @Override
    public synchronized long end() {
        return end;
    }

    @Override
    public synchronized void close() {
        try (file) {
            if (loss == null) {
                flush();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot close a log segment", failure);
        }
    }
}

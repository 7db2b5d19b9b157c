package io.kvorum.wal.chronicle.record;

import io.kvorum.wal.chronicle.file.FileWindow;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Iterates over the intact records and segment headers of a file whose framing cannot be trusted, skipping anything
 * between them. Not thread-safe.
 */
public final class IntactRecords {
    private static final int ALIGNMENT = 4;

    private final FileWindow window;
    private final TailScan scan;
    private long position;
    private long next;

    public IntactRecords(FileWindow window, long logIdentity) {
        this.window = window;
        this.scan = new TailScan(window, logIdentity);
    }

    /** Advances to the next record or segment header; false after the last. */
    public boolean next() throws IOException {
        position = scan.next(next, window.fileBytes());
        if (position < 0) {
            return false;
        }
        long end = position + RecordFormat.HEADER_BYTES + RecordFormat.length(window.buffer(), at());
        next = (end + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
        return true;
    }

    private int at() {
        return window.at(position);
    }

    /** Whether this is a data record rather than a segment header. */
    public boolean isRecord() {
        return RecordFormat.kind(window.buffer(), at()) == RecordFormat.KIND_RECORD;
    }

    /** The record's LSN; for a segment header, that of the segment's first record. */
    public long lsn() {
        return RecordFormat.lsn(window.buffer(), at());
    }

    public byte type() {
        return RecordFormat.type(window.buffer(), at());
    }

    /** A read-only view that is valid until the next call of {@link #next}. */
    public ByteBuffer payload() {
        return window.buffer()
                .slice(at() + RecordFormat.HEADER_BYTES, RecordFormat.length(window.buffer(), at()))
                .asReadOnlyBuffer();
    }
}

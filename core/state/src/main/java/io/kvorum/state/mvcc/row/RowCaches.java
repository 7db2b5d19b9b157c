package io.kvorum.state.mvcc.row;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** The two halves of {@code --row-cache-bytes}: rows that were written, and rows that were read from the storage. Any thread. */
public final class RowCaches {
    /** The caches keep an eighth of their size, so that recent writes are still served without the storage. */
    private static final int HALVINGS_MAX = 3;

    private final long bytesMax;
    private volatile int halvings;
    private volatile RowCache written;
    private volatile FetchedRows fetched;

    /** @param bytesMax 0 disables the caches */
    public RowCaches(long bytesMax) {
        this.bytesMax = bytesMax;
        written = new RowCache(bytesMax / 2);
        fetched = new FetchedRows(bytesMax / 2);
    }

    /** The current size limit in bytes. */
    public long capacity() {
        return bytesMax >> halvings;
    }

    /**
     * Halves or doubles the capacity until it suits the available heap. That empties the caches, so they grow only with some room to spare.
     * One thread at a time.
     */
    public void fit(long availableBytes) {
        int next = Math.max(halvingsFor(availableBytes), Math.min(halvings, halvingsFor(availableBytes / 5 * 4)));
        if (next != halvings) {
            halvings = next;
            written = new RowCache(capacity() / 2);
            fetched = new FetchedRows(capacity() / 2);
        }
    }

    private int halvingsFor(long bytes) {
        int count = 0;
        while (count < HALVINGS_MAX && (bytesMax >> count) > bytes) {
            count++;
        }
        return count;
    }

    @Nullable
    ByteString get(long main, int sub) {
        ByteString row = written.get(main, sub);
        return row == null ? fetched.get(main, sub) : row;
    }

    public void putWritten(long main, int sub, ByteString row) {
        written.put(main, sub, row);
    }

    void putFetched(long main, int sub, ByteString row) {
        fetched.put(main, sub, row);
    }

    public void clear() {
        written.clear();
        fetched.clear();
    }
}

package io.kvorum.state.mvcc.row;

import io.kvorum.spi.Bytes;
import io.kvorum.state.heap.HeapFraction;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Sorts the rows that a compaction deletes. The index yields them by key, but a storage keeps them by revision: deleting them unsorted
 * changes one page per row, and scatters the free space that later writes fill. One thread.
 */
public final class ObsoleteRows {
    /** A larger buffer would hardly save page writes. */
    private static final long BYTES_MAX = 64L << 20;

    /** Each bucket of 4,096 revisions is sorted separately, so that no single sort holds up writes. */
    private static final int BUCKET_SHIFT = 12;

    private static final int BUCKET_BYTES = 128;

    /** A row takes 8 bytes in an array that may be half empty. */
    private static final int ROW_BYTES = 16;

    private final TreeMap<Long, Bucket> buckets = new TreeMap<>();
    private long rows;

    private static final class Bucket {
        /** The main revision's offset in the bucket, then the sub-revision. */
        private long[] entries = new long[2];

        private int size;
        private int taken;
    }

    /** After a {@link #take}, must not be called until all rows have been taken. */
    public void add(long main, int sub) {
        Bucket bucket = buckets.computeIfAbsent(main >> BUCKET_SHIFT, number -> new Bucket());
        if (bucket.size == bucket.entries.length) {
            bucket.entries = Arrays.copyOf(bucket.entries, 2 * bucket.size);
        }
        bucket.entries[bucket.size++] = (main & (1 << BUCKET_SHIFT) - 1) << Integer.SIZE | sub;
        rows++;
    }

    /** Whether the rows should be taken before more are added, in a member that may use {@code heapBytes}. */
    public boolean isFull(long heapBytes) {
        return bytes() >= Math.min(BYTES_MAX, HeapFraction.COMPACTION.of(heapBytes));
    }

    /** An estimate of the heap that the rows take. */
    public long bytes() {
        return rows * ROW_BYTES + (long) buckets.size() * BUCKET_BYTES;
    }

    public boolean isEmpty() {
        return rows == 0;
    }

    /** Removes up to {@code rowsMax} of the oldest rows, passes their storage keys on in ascending order, and returns their number. */
    public int take(int rowsMax, Consumer<Bytes> keys) {
        int count = 0;
        while (count < rowsMax && !isEmpty()) {
            Map.Entry<Long, Bucket> first = buckets.firstEntry();
            Bucket bucket = first.getValue();
            if (bucket.taken == 0) {
                Arrays.sort(bucket.entries, 0, bucket.size);
            }
            for (; count < rowsMax && bucket.taken < bucket.size; count++, rows--) {
                long entry = bucket.entries[bucket.taken++];
                keys.accept(RevisionBytes.of(first.getKey() << BUCKET_SHIFT | entry >>> Integer.SIZE, (int) entry));
            }
            if (bucket.taken == bucket.size) {
                buckets.pollFirstEntry();
            }
        }
        return count;
    }

    public void clear() {
        buckets.clear();
        rows = 0;
    }
}

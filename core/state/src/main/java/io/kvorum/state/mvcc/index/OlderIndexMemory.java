package io.kvorum.state.mvcc.index;

import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.row.PendingRows;

/**
 * Estimates the heap that the same keys need in a release without large revisions, by that release's own rules. Such a release holds all
 * changes of a deletion in memory, and keeps a {@link RevisionChain} for each deleted key. Any thread; concurrent changes may be missed.
 */
public record OlderIndexMemory(IndexMemory memory) {
    /** The additional memory of a deleted key there, until it is compacted. */
    public static final long DELETED_KEY_BYTES = 56;

    /** A deletion holds each key twice: in its row, and in the storage's write buffer. */
    private static final long DELETED_KEY_COPIES = 2;

    /** Beyond this length, a key also reserves the memory to delete it. */
    private static final long SHORT_KEY_BYTES = 128;

    /** The bytes reserved for keys of this total length. */
    public static long reserve(long keyBytes, int keys) {
        return DELETED_KEY_COPIES * Math.max(0, keyBytes - SHORT_KEY_BYTES * keys);
    }

    /** The memory of the index there, in addition to {@link IndexMemory#measure}. Visits the whole index. */
    public long extraBytes() {
        long[] bytes = {0};
        memory.index().ascend(new byte[0], null, (leaf, order, from, to) -> {
            int uncompacted = leaf.deletedUpTo(Long.MAX_VALUE) - leaf.deletedUpTo(memory.compacted());
            bytes[0] += DELETED_KEY_BYTES * uncompacted
                    + reserve(leaf.keyBytes(), order.length) * leaf.live() / Math.max(1, order.length);
            return true;
        });
        return bytes[0];
    }

    /** Begins to add up a request that may use {@code bytesMax} there. */
    public Deletion deletion(long bytesMax) {
        return new Deletion(memory.index(), bytesMax);
    }

    /** Adds up what one request needs while it deletes keys. One thread. */
    public static final class Deletion {
        private final KeyIndex index;
        private long bytesLeft;
        private long keys;

        private Deletion(KeyIndex index, long bytesMax) {
            this.index = index;
            this.bytesLeft = bytesMax;
        }

        /** Adds the keys of an interval, but stops once they no longer fit. */
        public void add(KeyInterval interval) {
            index.ascend(interval.from(), interval.to(), (leaf, order, from, to) -> {
                int live = Math.min(leaf.live(), to - from);
                bytesLeft -= live * (PendingRows.CHANGE_BYTES + DELETED_KEY_COPIES * leaf.keyBytes() / order.length);
                keys += fits() ? live : 0;
                return fits();
            });
        }

        public boolean fits() {
            return bytesLeft >= 0;
        }

        /** About how many of the keys fit. */
        public long keys() {
            return keys;
        }
    }
}

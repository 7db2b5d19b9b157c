package io.kvorum.state.mvcc.index;

import io.kvorum.state.mvcc.key.KeyInterval;

/** Estimates the heap that a {@link KeyIndex} and its changes need, in bytes. Any thread; concurrent changes may be missed. */
public record IndexMemory(KeyIndex index) {
    /** The objects that carry one change to the storage and to watchers, without its key and value. */
    public static final long CHANGE_BYTES = 400;

    /** A deletion holds each key twice: in its row, and in the storage's write buffer. */
    private static final long DELETED_KEY_COPIES = 2;

    /**
     * Beyond this length, the index also reserves the memory to delete a key. Otherwise a few thousand long keys could be too many for one
     * deletion.
     */
    private static final long SHORT_KEY_BYTES = 128;

    private static final long REVISION_BYTES = 64;
    private static final long NODE_BYTES = 32;

    /** Unpacking enlarges a branch by at most this factor. */
    private static final long UNPACKING_FACTOR = 10;

    /** About the most that one change adds to {@link #measure}. */
    public static long growth(int keyBytes, boolean created) {
        return REVISION_BYTES + (created ? keyBytes + reserve(keyBytes, 1) : 0);
    }

    /**
     * Visits the whole index.
     *
     * @param limit if the index is certainly smaller than this, branches that are still packed count with their packed size
     */
    public long measure(long limit) {
        long bytes = measure(index.root(), false);
        return bytes < limit / UNPACKING_FACTOR ? bytes : measure(index.root(), true);
    }

    static long measure(IndexNode node, boolean asUnpacked) {
        if (node instanceof IndexLeaf leaf) {
            return leaf.heapBytes() + reserve(leaf.keyBytes(), leaf.size()) * leaf.live() / Math.max(1, leaf.size());
        }
        if (node instanceof SavedBranch saved) {
            PackedBranch packed = saved.packed();
            if (packed == null) {
                return measure(saved.branch(), asUnpacked);
            }
            return asUnpacked ? packed.unpackedBytes() : packed.size();
        }
        IndexBranch branch = (IndexBranch) node;
        long bytes = 0;
        for (int i = 0; i < branch.size(); i++) {
            bytes += NODE_BYTES + (i == 0 ? 0 : branch.separator(i - 1).length) + measure(branch.held(i), asUnpacked);
        }
        return bytes;
    }

    private static long reserve(long keyBytes, int keys) {
        return DELETED_KEY_COPIES * Math.max(0, keyBytes - SHORT_KEY_BYTES * keys);
    }

    /** Adds up what one request needs while it deletes keys. One thread. */
    public static final class Deletion {
        private final KeyIndex index;
        private long bytesLeft;
        private long keys;

        public Deletion(IndexMemory memory, long bytesMax) {
            this.index = memory.index();
            this.bytesLeft = bytesMax;
        }

        /** Adds the keys of an interval, but stops once they no longer fit. */
        public void add(KeyInterval interval) {
            index.ascend(interval.from(), interval.to(), (leaf, order, from, to) -> {
                int live = Math.min(leaf.live(), to - from);
                bytesLeft -= live * (CHANGE_BYTES + DELETED_KEY_COPIES * leaf.keyBytes() / order.length);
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

package io.kvorum.state.mvcc.index;

/**
 * Estimates the heap that a {@link KeyIndex} needs, in bytes. Any thread; concurrent changes may be missed.
 *
 * <p>A compaction keeps the deletions of its own revision (R102), and only one at a later revision removes them. They count half, or a full
 * member could never accept the write that creates that revision.
 *
 * @param compacted the revision of the last finished compaction
 */
public record IndexMemory(KeyIndex index, long compacted) {
    /** About the most that a put adds to {@link #measure}, besides a new key's bytes. */
    public static final long PUT_BYTES = 64;

    /** About the most that a deletion adds: see {@link DeletedPut}. */
    public static final long DELETION_BYTES = 8;

    /** About what an in-memory storage needs for a row, besides its content. */
    public static final long ROW_BYTES = 150;

    private static final long NODE_BYTES = 32;

    /** Unpacking enlarges a branch by at most this factor. */
    private static final long UNPACKING_FACTOR = 10;

    /**
     * Visits the whole index.
     *
     * @param limit if the index is certainly smaller than this, branches that are still packed count with their packed size
     */
    public long measure(long limit) {
        long bytes = measure(index.root(), false);
        return bytes < limit / UNPACKING_FACTOR ? bytes : measure(index.root(), true);
    }

    /** Whether the removal for a compaction revision would free anything. May visit the whole index. Call it while no removal runs. */
    public boolean hasObsolete(long revision) {
        return ObsoleteRevisions.exist(index, revision);
    }

    /** The size of the deletions that the last compaction has kept: their keys, plus {@code rowBytes} each. Visits the whole index. */
    public long keptBytes(long rowBytes) {
        long[] bytes = {0};
        index.ascend(new byte[0], null, (leaf, order, from, to) -> {
            bytes[0] += leaf.deletedUpTo(compacted) * (rowBytes + leaf.keyBytes() / order.length);
            return true;
        });
        return bytes[0];
    }

    /** The part of {@link #measure} that is due to the deletions that the last compaction has kept. Visits the whole index. */
    public long keptIndexBytes() {
        return kept(index.root(), 0);
    }

    private long kept(IndexNode node, long bytesInParent) {
        if (node instanceof IndexLeaf leaf) {
            return (leaf.heapBytes() / 2 + bytesInParent) * leaf.deletedUpTo(compacted) / Math.max(1, leaf.size());
        }
        if (node instanceof SavedBranch saved) {
            PackedBranch packed = saved.packed();
            if (packed == null) {
                return kept(saved.branch(), 0);
            }
            return packed.isCompactable() ? kept(packed.unpack(), 0) : 0;
        }
        IndexBranch branch = (IndexBranch) node;
        long bytes = 0;
        for (int i = 0; i < branch.size(); i++) {
            bytes += kept(branch.held(i), childBytes(branch, i));
        }
        return bytes;
    }

    private static long childBytes(IndexBranch branch, int child) {
        return NODE_BYTES + (child == 0 ? 0 : branch.separator(child - 1).length);
    }

    long measure(IndexNode node, boolean asUnpacked) {
        if (node instanceof IndexLeaf leaf) {
            long bytes = leaf.heapBytes();
            return bytes - bytes * leaf.deletedUpTo(compacted) / Math.max(1, leaf.size()) / 2;
        }
        if (node instanceof SavedBranch saved) {
            PackedBranch packed = saved.packed();
            if (packed == null) {
                return measure(saved.branch(), asUnpacked);
            }
            return asUnpacked ? packed.unpackedBytes(this) : packed.size();
        }
        IndexBranch branch = (IndexBranch) node;
        long bytes = 0;
        for (int i = 0; i < branch.size(); i++) {
            bytes += childBytes(branch, i) + measure(branch.held(i), asUnpacked);
        }
        return bytes;
    }
}

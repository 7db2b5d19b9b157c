package io.kvorum.state.mvcc.index;

import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * The pairs that a read found in the index: where their rows are, in the order of the read. One thread.
 */
public final class Selection {
    private static final int CAPACITY_MIN = 16;

    /** The arrays' heap for each pair, including the array that is being replaced while they grow. */
    private static final long PAIR_BYTES = 24;

    private final long revision;
    private final int changesSeen;
    private final long limit;
    private final int leavesMax;
    private long count;
    private int size;
    private long[] mains;
    private int[] subs;
    private IndexLeaf[] leaves;
    private int[] slots;
    private int leavesSeen;
    private LongConsumer beforeGrowing = bytes -> {};
    private final FoundRevision found = new FoundRevision();

    public Selection(long revision, long limit, int leavesMax) {
        this(revision, IndexLeaf.ALL_CHANGES, limit, leavesMax);
    }

    /** @param changesSeen how many changes of the revision itself are seen */
    public Selection(long revision, int changesSeen, long limit, int leavesMax) {
        this.revision = revision;
        this.changesSeen = changesSeen;
        this.limit = limit;
        this.leavesMax = leavesMax;
        int capacity = (int) Math.min(limit, CAPACITY_MIN);
        mains = new long[capacity];
        subs = new int[capacity];
        leaves = new IndexLeaf[capacity];
        slots = new int[capacity];
    }

    /** Tells a meter how many bytes the selection needs in all, before it takes them. The meter may throw. */
    public Selection meteredBy(LongConsumer meter) {
        beforeGrowing = meter;
        return this;
    }

    /** As of which revision the pairs are. */
    public long revision() {
        return revision;
    }

    /** Number of pairs selected. */
    public int size() {
        return size;
    }

    /** Number of pairs in the interval, whatever the limit (R29). */
    public long count() {
        return count;
    }

    /** Revision in which the pair last changed. */
    public long modRevision(int index) {
        return mains[index];
    }

    /** Drops pairs that were last changed outside of the bounds, both included (R32). */
    public void retainModRevisions(long lowest, long highest) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (mains[i] >= lowest && mains[i] <= highest) {
                mains[kept] = mains[i];
                subs[kept] = subs[i];
                leaves[kept] = leaves[i];
                slots[kept++] = slots[i];
            }
        }
        size = kept;
    }

    public int subRevision(int index) {
        return subs[index];
    }

    /** The leaf in which the pair was the newest of its key when it was selected, or null if it was an older one. */
    public IndexLeaf leaf(int index) {
        return leaves[index];
    }

    public int slot(int index) {
        return slots[index];
    }

    /** Whether the selection is incomplete because it took too long. */
    public boolean isAborted() {
        return leavesSeen > leavesMax;
    }

    /** Leaves of the index that were looked at; a single key counts as one. */
    public int leavesSeen() {
        return Math.max(1, leavesSeen);
    }

    /**
     * Completes a selection made by {@link #first}.
     *
     * @param total keys in an interval with the same end and an earlier start
     * @param skipped has counted the keys between the two starts
     */
    void deriveCount(long total, Selection skipped) {
        count = total - skipped.count;
        leavesSeen += skipped.leavesSeen;
    }

    /** As {@link #ascending}, but it ends at the limit and does not count what lies behind. */
    public boolean first(IndexLeaf leaf, byte[] order, int from, int to) {
        leavesSeen++;
        for (int i = from; i < to && size < limit; i++) {
            visit(leaf, order[i]);
        }
        return size < limit;
    }

    public boolean ascending(IndexLeaf leaf, byte[] order, int from, int to) {
        if (++leavesSeen > leavesMax) {
            return false;
        }
        if (!countWhole(leaf, order, from, to)) {
            for (int i = from; i < to; i++) {
                visit(leaf, order[i]);
            }
        }
        return true;
    }

    public boolean descending(IndexLeaf leaf, byte[] order, int from, int to) {
        if (++leavesSeen > leavesMax) {
            return false;
        }
        if (!countWhole(leaf, order, from, to)) {
            for (int i = to - 1; i >= from; i--) {
                visit(leaf, order[i]);
            }
        }
        return true;
    }

    private boolean countWhole(IndexLeaf leaf, byte[] order, int from, int to) {
        if (size < limit || from != 0 || to != order.length) {
            return false;
        }
        // A leaf without changes of the last revision is the same whatever is seen of that.
        int live = leaf.liveIfAll(order, changesSeen == IndexLeaf.ALL_CHANGES ? revision : revision - 1);
        count += Math.max(live, 0);
        return live >= 0;
    }

    void visit(IndexLeaf leaf, int slot) {
        if (!leaf.find(slot, revision, changesSeen, found)) {
            return;
        }
        count++;
        if (size >= limit) {
            return;
        }
        if (size == mains.length) {
            grow();
        }
        mains[size] = found.main;
        subs[size] = found.sub;
        leaves[size] = found.version == 0 ? null : leaf;
        slots[size++] = slot;
    }

    private void grow() {
        int capacity = Math.max(CAPACITY_MIN, 2 * size);
        beforeGrowing.accept(PAIR_BYTES * capacity);
        mains = Arrays.copyOf(mains, capacity);
        subs = Arrays.copyOf(subs, capacity);
        leaves = Arrays.copyOf(leaves, capacity);
        slots = Arrays.copyOf(slots, capacity);
    }
}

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

    /** Pairs that passed the filters of a {@link FilteredScan}; -1 without one. */
    private long matches = -1;

    private long keysSeen;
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

    /** Whether the limit has left out pairs that match (R28). */
    public boolean hasMore() {
        return (matches < 0 ? count : matches) > limit;
    }

    public int subRevision(int index) {
        return subs[index];
    }

    /** The leaf in which the pair was found. */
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

    /** Keys that were looked at one by one, including deleted ones. */
    public long keysSeen() {
        return keysSeen;
    }

    long limit() {
        return limit;
    }

    void setMatches(long matches) {
        this.matches = matches;
    }

    /** Returns false if the selection is now aborted. */
    boolean chargeLeaves(int leaves) {
        leavesSeen += leaves;
        return !isAborted();
    }

    /** Tells the meter how many bytes the selection needs in all. */
    void reserve(long bytes) {
        beforeGrowing.accept(bytes);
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
        if (!countWhole(leaf, order, from, to, true)) {
            for (int i = from; i < to && size < limit; i++) {
                visit(leaf, order[i]);
            }
        }
        return size < limit;
    }

    public boolean ascending(IndexLeaf leaf, byte[] order, int from, int to) {
        if (!chargeLeaves(1)) {
            return false;
        }
        if (!countWhole(leaf, order, from, to, size < limit)) {
            for (int i = from; i < to; i++) {
                visit(leaf, order[i]);
            }
        }
        return true;
    }

    public boolean descending(IndexLeaf leaf, byte[] order, int from, int to) {
        if (!chargeLeaves(1)) {
            return false;
        }
        if (!countWhole(leaf, order, from, to, size < limit)) {
            for (int i = to - 1; i >= from; i--) {
                visit(leaf, order[i]);
            }
        }
        return true;
    }

    /**
     * Counts the pairs of a span without looking at its keys, if that is possible.
     *
     * @param wanted whether the pairs themselves are needed; then only a span without any is counted
     */
    boolean countWhole(IndexLeaf leaf, byte[] order, int from, int to, boolean wanted) {
        if (from != 0 || to != order.length) {
            return false;
        }
        // A leaf without changes of the last revision is the same whatever is seen of that.
        int live = leaf.liveIfAll(order, changesSeen == IndexLeaf.ALL_CHANGES ? revision : revision - 1);
        boolean counted = wanted ? live == 0 : live >= 0;
        count += counted ? live : 0;
        return counted;
    }

    /** Finds and counts the pair of a slot; returns false if its key did not exist. */
    boolean countKey(IndexLeaf leaf, int slot, FoundRevision pair) {
        keysSeen++;
        boolean exists = leaf.find(slot, revision, changesSeen, pair);
        count += exists ? 1 : 0;
        return exists;
    }

    void visit(IndexLeaf leaf, int slot) {
        if (countKey(leaf, slot, found)) {
            add(found.main, found.sub, leaf, slot);
        }
    }

    /** Appends a pair, unless the limit is reached. */
    void add(long main, int sub, IndexLeaf leaf, int slot) {
        if (size >= limit) {
            return;
        }
        if (size == mains.length) {
            grow();
        }
        mains[size] = main;
        subs[size] = sub;
        leaves[size] = leaf;
        slots[size++] = slot;
    }

    private void grow() {
        int capacity = Math.max(CAPACITY_MIN, 2 * size);
        reserve(PAIR_BYTES * capacity);
        mains = Arrays.copyOf(mains, capacity);
        subs = Arrays.copyOf(subs, capacity);
        leaves = Arrays.copyOf(leaves, capacity);
        slots = Arrays.copyOf(slots, capacity);
    }
}

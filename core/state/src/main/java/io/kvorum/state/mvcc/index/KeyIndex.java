package io.kvorum.state.mvcc.index;

import java.util.Arrays;

/**
 * The keys in order, with the revisions in which they changed: a B+ tree whose leaves are pages of primitive arrays.
 *
 * <p>One writer, which changes a leaf in place where there is room and else puts another one in its place. Readers on any
 * thread take no lock: each node that they come to is either the present one or was complete when they started, so they
 * miss nothing up to a revision that was published before they started, and what is above it they ignore.
 */
public final class KeyIndex {
    private static final int LEAF_KEY_BYTES_MAX = 8192;

    /** Entries that a leaf gets room for at once; more saves copies and costs memory. */
    private static final int LEAF_ENTRIES_SPARE = 4;

    private static final int LEAF_ENTRIES_MIN = 16;
    private static final int LEAF_ENTRIES_MERGED_MAX = 48;
    private static final int DEPTH_MAX = 40;

    private volatile IndexNode root;

    // The way to the leaf that the writer is at.
    private final IndexBranch[] path = new IndexBranch[DEPTH_MAX];
    private final int[] slots = new int[DEPTH_MAX];
    private int depth;

    private volatile long live;

    // How many branches the last full image has numbered, and how many of them have changed since. The writer's.
    private int saved;
    private int savedChanged;

    /** An index without keys. */
    public KeyIndex() {
        this(IndexLeaf.EMPTY);
    }

    KeyIndex(IndexNode root) {
        this.root = root;
        this.live = liveBelow(root);
    }

    private static long liveBelow(IndexNode node) {
        if (node instanceof SavedBranch unchanged) {
            PackedBranch packed = unchanged.packed();
            return packed != null ? packed.live() : liveBelow(unchanged.branch());
        }
        if (!(node instanceof IndexBranch branch)) {
            return ((IndexLeaf) node).live();
        }
        long sum = 0;
        for (int i = 0; i < branch.size(); i++) {
            sum += liveBelow(branch.held(i));
        }
        return sum;
    }

    IndexNode root() {
        return root;
    }

    /** Keys that exist as of the newest change. Any thread. */
    public long live() {
        return live;
    }

    /** Becomes what another index is, which is not used any more. Writer only. */
    public void takeOver(KeyIndex other) {
        root = other.root;
        live = other.live;
        noteSaved(other.saved, other.savedChanged);
    }

    /** About how much of the last full {@link IndexImage} a differential one would have to replace, from 0 to 1. Writer only. */
    public double changedShare() {
        return saved == 0 ? 1 : (double) savedChanged / saved;
    }

    void noteSaved(int branches, int changed) {
        saved = branches;
        savedChanged = changed;
    }

    /** Calls the visitor for the leaves of an interval; {@code to} null for no end. */
    public void ascend(byte[] from, byte[] to, SpanVisitor visitor) {
        ascend(root, from, to, visitor);
    }

    /** As {@link #ascend}, from the end to the start; spans come in descending order, each as it is in its leaf. */
    public void descend(byte[] from, byte[] to, SpanVisitor visitor) {
        descend(root, from, to, visitor);
    }

    /** Adds the pair of one key to a selection. */
    public void visitKey(byte[] key, Selection selection) {
        IndexLeaf leaf = leafOf(key);
        int slot = leaf.search(key);
        if (slot >= 0) {
            selection.visit(leaf, slot);
        }
    }

    /** The leaf that holds the key if anyone does. */
    public IndexLeaf leafOf(byte[] key) {
        IndexNode node = root;
        while (node instanceof IndexBranch branch) {
            node = branch.child(branch.slotOf(key));
        }
        return (IndexLeaf) node;
    }

    private static boolean ascend(IndexNode node, byte[] from, byte[] to, SpanVisitor visitor) {
        if (node instanceof IndexLeaf leaf) {
            return visitSpan(leaf, from, to, visitor);
        }
        IndexBranch branch = (IndexBranch) node;
        int first = from == null ? 0 : branch.slotOf(from);
        int last = to == null ? branch.size() - 1 : branch.slotOf(to);
        for (int i = first; i <= last; i++) {
            if (!ascend(branch.child(i), i == first ? from : null, i == last ? to : null, visitor)) {
                return false;
            }
        }
        return true;
    }

    private static boolean descend(IndexNode node, byte[] from, byte[] to, SpanVisitor visitor) {
        if (node instanceof IndexLeaf leaf) {
            return visitSpan(leaf, from, to, visitor);
        }
        IndexBranch branch = (IndexBranch) node;
        int first = from == null ? 0 : branch.slotOf(from);
        int last = to == null ? branch.size() - 1 : branch.slotOf(to);
        for (int i = last; i >= first; i--) {
            if (!descend(branch.child(i), i == first ? from : null, i == last ? to : null, visitor)) {
                return false;
            }
        }
        return true;
    }

    private static boolean visitSpan(IndexLeaf leaf, byte[] from, byte[] to, SpanVisitor visitor) {
        byte[] order = leaf.order();
        int start = from == null ? 0 : leaf.lowerBound(order, from);
        int end = to == null ? order.length : leaf.lowerBound(order, to);
        return start >= end || visitor.span(leaf, order, start, end);
    }

    /**
     * Notes a put. Writer only.
     *
     * @param before receives what was there before; its version is 0 if the key did not exist
     */
    public void put(byte[] key, long main, int sub, IndexEntry before) {
        IndexLeaf leaf = walkTo(key);
        int slot = leaf.search(key);
        noteChange();
        if (slot < 0) {
            before.clear();
            live++;
            insert(leaf, -1 - slot, key, main, sub, main, 1);
            return;
        }
        before.set(leaf, slot);
        boolean exists = before.version != 0;
        live += exists ? 0 : 1;
        long createRevision = exists ? before.createRevision : main;
        leaf.change(slot, main, sub, createRevision, exists ? before.version + 1 : 1);
    }

    /**
     * Notes a deletion; nothing happens if the key does not exist. Writer only.
     *
     * @param before receives what was there before; its version is 0 if the key did not exist
     */
    public void delete(byte[] key, long main, int sub, IndexEntry before) {
        IndexLeaf leaf = walkTo(key);
        int slot = leaf.search(key);
        if (slot < 0 || leaf.deleted(slot)) {
            before.clear();
            return;
        }
        before.set(leaf, slot);
        noteChange();
        live--;
        leaf.change(slot, main, sub, 0, 0);
    }

    /** Takes over a stored row, unless an {@link IndexImage} has brought it; rows come in ascending order of revision. Writer only. */
    public void restore(byte[] key, long main, int sub, long createRevision, long version) {
        IndexLeaf leaf = walkTo(key);
        int slot = leaf.search(key);
        if (slot >= 0 && (leaf.main(slot) > main || (leaf.main(slot) == main && leaf.sub(slot) >= sub))) {
            return;
        }
        noteChange();
        live += (version == 0 ? 0 : 1) - (slot < 0 || leaf.deleted(slot) ? 0 : 1);
        long created = version == 0 ? DeletedPut.NONE : createRevision;
        if (slot < 0) {
            insert(leaf, -1 - slot, key, main, sub, created, version);
        } else {
            leaf.change(slot, main, sub, created, version);
        }
    }

    private void insert(IndexLeaf leaf, int place, byte[] key, long main, int sub, long createRevision, long version) {
        int size = leaf.size();
        int keyBytes = leaf.keyBytes() + key.length;
        boolean full = size == IndexLeaf.ENTRIES_MAX || size > 0 && keyBytes > LEAF_KEY_BYTES_MAX;
        if (!full && leaf.suits(key)) {
            IndexLeaf roomy = leaf.withRoomFor(key, Math.min(LEAF_ENTRIES_SPARE, IndexLeaf.ENTRIES_MAX - size));
            roomy.insert(place, key, main, sub, createRevision, version);
            if (roomy != leaf) {
                replaceLeaf(roomy);
            }
        } else if (full && place == size) {
            // Keys that come in order would leave half-empty pages behind, so the old page stays full then.
            LeafBuilder next = new LeafBuilder(1, key.length);
            splitLeaf(leaf, next.add(key, main, sub, createRevision, version).build());
        } else {
            IndexLeaf wider = new LeafBuilder(size + 1, keyBytes)
                    .add(leaf, 0, place)
                    .add(key, main, sub, createRevision, version)
                    .add(leaf, place, size)
                    .build();
            if (full) {
                int cut = wider.size() / 2;
                splitLeaf(slice(wider, 0, cut), slice(wider, cut, wider.size()));
            } else {
                replaceLeaf(wider);
            }
        }
    }

    private static IndexLeaf slice(IndexLeaf leaf, int from, int to) {
        byte[] order = leaf.order();
        int keyBytes = 0;
        for (int i = from; i < to; i++) {
            keyBytes += leaf.keyLength(order[i]);
        }
        return new LeafBuilder(to - from, keyBytes).add(leaf, from, to).build();
    }

    /**
     * Takes old revisions out of some leaves. Writer only.
     *
     * @param position where the last step ended; null for the first key
     * @return where the next step goes on; null after the last leaf
     */
    public byte[] compact(byte[] position, IndexCompactor compactor) {
        byte[] at = position == null ? new byte[0] : position;
        while (at != null && !compactor.isUsedUp()) {
            depth = 0;
            IndexNode reached = walkOn(root, at);
            if (reached instanceof SavedBranch unchanged && compactor.skips(unchanged)) {
                at = upperEnd();
                continue;
            }
            IndexLeaf leaf = walkToLeaf(reached, at);
            byte[] next = upperEnd();
            int removed = compactor.removed();
            IndexLeaf smaller = compactor.compact(leaf);
            if (compactor.removed() > removed) {
                noteChange();
            }
            if (smaller != leaf) {
                shrink(smaller);
            }
            // A step that may remove no more may have left something in this leaf.
            at = compactor.isFull() ? at : next;
        }
        return at;
    }

    /** The first key behind the node that the writer is at; null if it is the last. */
    private byte[] upperEnd() {
        for (int level = depth - 1; level >= 0; level--) {
            if (slots[level] < path[level].size() - 1) {
                return path[level].separator(slots[level]);
            }
        }
        return null;
    }

    /** Puts a smaller leaf in the place of one, or merges it with a neighbour, or takes it out. */
    private void shrink(IndexLeaf smaller) {
        if (depth == 0 || smaller.size() >= LEAF_ENTRIES_MIN) {
            replaceLeaf(smaller);
            return;
        }
        IndexBranch parent = path[depth - 1];
        int slot = slots[depth - 1];
        if (smaller.size() == 0) {
            replaceBranch(parent.without(slot));
            return;
        }
        boolean hasNext = slot + 1 < parent.size();
        int left = hasNext ? slot : slot - 1;
        IndexNode neighbour = parent.child(hasNext ? slot + 1 : slot - 1);
        if (neighbour instanceof IndexLeaf other
                && other.size() + smaller.size() <= LEAF_ENTRIES_MERGED_MAX
                && other.keyBytes() + smaller.keyBytes() <= LEAF_KEY_BYTES_MAX) {
            replaceBranch(parent.withMerged(left, hasNext ? joined(smaller, other) : joined(other, smaller)));
        } else {
            replaceLeaf(smaller);
        }
    }

    private static IndexLeaf joined(IndexLeaf left, IndexLeaf right) {
        return new LeafBuilder(left.size() + right.size(), left.keyBytes() + right.keyBytes())
                .add(left, 0, left.size())
                .add(right, 0, right.size())
                .build();
    }

    /** Puts a branch in the place of the parent of the leaf; an only child takes its parent's place. */
    private void replaceBranch(IndexBranch branch) {
        replaceNode(depth - 1, branch.size() == 1 ? branch.child(0) : branch);
    }

    /** Goes to the leaf of a key and remembers the way. */
    private IndexLeaf walkTo(byte[] key) {
        depth = 0;
        return walkToLeaf(walkOn(root, key), key);
    }

    /** Goes down to a leaf or a saved branch. */
    private IndexNode walkOn(IndexNode from, byte[] key) {
        IndexNode node = from;
        while (node instanceof IndexBranch branch) {
            int slot = branch.slotOf(key);
            path[depth] = branch;
            slots[depth++] = slot;
            node = branch.held(slot);
        }
        return node;
    }

    private IndexLeaf walkToLeaf(IndexNode reached, byte[] key) {
        return (IndexLeaf) (reached instanceof SavedBranch unchanged ? walkOn(unchanged.branch(), key) : reached);
    }

    /** The leaf that the writer is at changes, so its branch is no longer what a checkpoint has. Before any node is replaced. */
    private void noteChange() {
        if (depth >= 2 && path[depth - 2].held(slots[depth - 2]) instanceof SavedBranch unchanged) {
            savedChanged += unchanged.number() == SavedBranch.UNNUMBERED ? 0 : 1;
            replaceNode(depth - 1, path[depth - 1]);
        }
    }

    private void replaceLeaf(IndexLeaf leaf) {
        replaceNode(depth, leaf);
    }

    /** Puts a node where the way of the writer comes to after {@code level} branches. */
    private void replaceNode(int level, IndexNode node) {
        if (level == 0) {
            root = node;
        } else {
            path[level - 1].replaceChild(slots[level - 1], node);
        }
    }

    private void splitLeaf(IndexLeaf left, IndexLeaf right) {
        byte[] separator = shortestSeparator(left.key(left.order()[left.size() - 1]), right.key(right.order()[0]));
        split(depth, left, separator, right);
    }

    private void split(int level, IndexNode left, byte[] separator, IndexNode right) {
        if (level == 0) {
            root = IndexBranch.of(left, separator, right);
            return;
        }
        int slot = slots[level - 1];
        IndexBranch wider = path[level - 1].withSplit(slot, left, separator, right);
        if (wider.size() <= IndexBranch.CHILDREN_MAX) {
            replaceNode(level - 1, wider);
            return;
        }
        int cut = slot == wider.size() - 2 ? wider.size() - 2 : wider.size() / 2;
        split(level - 1, wider.head(cut), wider.separator(cut - 1), wider.tail(cut));
    }

    /** The shortest key above {@code low} and not above {@code high}. */
    private static byte[] shortestSeparator(byte[] low, byte[] high) {
        int same = Arrays.mismatch(low, high);
        return Arrays.copyOf(high, same + 1);
    }
}

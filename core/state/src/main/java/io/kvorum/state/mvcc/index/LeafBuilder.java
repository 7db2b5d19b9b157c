package io.kvorum.state.mvcc.index;

import java.util.Arrays;

/** Collects the entries of a new leaf, in the order of their keys. One thread. */
final class LeafBuilder {
    private final byte[] keys;
    private final int[] ends;
    private PackedRevisions revisions;
    private RevisionChain[] chains;
    private int size;
    private int keyBytes;
    private boolean uniform = true;

    /**
     * Begins a leaf.
     *
     * @param capacity entries that it will have
     * @param keyCapacity bytes of their keys
     */
    LeafBuilder(int capacity, int keyCapacity) {
        this.keys = new byte[keyCapacity];
        this.ends = new int[capacity];
        this.revisions = new PackedRevisions(capacity);
    }

    /** Adds a key without older revisions. */
    LeafBuilder add(byte[] key, long main, int sub, long createRevision, long version) {
        System.arraycopy(key, 0, keys, keyBytes, key.length);
        addColumns(key.length, main, sub, createRevision, version);
        return this;
    }

    /** Adds an entry of a leaf with its older revisions. */
    LeafBuilder add(IndexLeaf leaf, int slot) {
        int length = leaf.copyKey(slot, keys, keyBytes);
        RevisionChain chain = leaf.chain(slot);
        if (chain != null && !chain.isEmpty()) {
            chains = chains == null ? new RevisionChain[ends.length] : chains;
            chains[size] = chain;
        }
        addColumns(length, leaf.main(slot), leaf.sub(slot), leaf.createRevision(slot), leaf.version(slot));
        return this;
    }

    /** Adds the entries from place {@code from} to before place {@code to} of a leaf. */
    LeafBuilder add(IndexLeaf leaf, int from, int to) {
        byte[] order = leaf.order();
        for (int i = from; i < to; i++) {
            add(leaf, order[i]);
        }
        return this;
    }

    private void addColumns(int length, long main, int sub, long createRevision, long version) {
        revisions = revisions.withRoomFor(size, main, sub, createRevision, version);
        revisions.set(size, main, sub, createRevision, version);
        uniform &= keyBytes == size * length;
        keyBytes += length;
        ends[size++] = keyBytes;
    }

    IndexLeaf build() {
        if (size == 0) {
            return IndexLeaf.EMPTY;
        }
        int prefix = sharedPrefixLength();
        byte[] shortened = Arrays.copyOf(keys, keyBytes - (size - 1) * prefix);
        int[] shortenedEnds = new int[ends.length];
        shortenedEnds[0] = ends[0];
        for (int slot = 1; slot < size; slot++) {
            int from = ends[slot - 1] + prefix;
            System.arraycopy(keys, from, shortened, shortenedEnds[slot - 1], ends[slot] - from);
            shortenedEnds[slot] = ends[slot] - slot * prefix;
        }
        return new IndexLeaf(
                IndexLeaf.inSlotOrder(size),
                shortened,
                prefix,
                uniform ? null : shortenedEnds,
                ends[0] - prefix,
                revisions,
                chains);
    }

    /** The keys are in order, so all of them share what the first and the last one share. */
    private int sharedPrefixLength() {
        return size == 1 ? ends[0] : Arrays.mismatch(keys, 0, ends[0], keys, ends[size - 2], keyBytes);
    }
}

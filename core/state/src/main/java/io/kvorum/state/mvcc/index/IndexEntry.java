package io.kvorum.state.mvcc.index;

/** The newest state of a key, copied out of the index. One thread. */
public final class IndexEntry {
    public long createRevision;

    /** 0 if the key does not exist. */
    public long version;

    void clear() {
        createRevision = 0;
        version = 0;
    }

    void set(IndexLeaf leaf, int slot) {
        createRevision = leaf.deleted(slot) ? 0 : leaf.createRevision(slot);
        version = leaf.version(slot);
    }
}

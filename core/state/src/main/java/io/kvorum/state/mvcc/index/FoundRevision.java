package io.kvorum.state.mvcc.index;

/** Where a search leaves its result, so that searching allocates nothing. One thread. */
public final class FoundRevision {
    public long main;
    public int sub;

    /** Revision that made the incarnation; 0 if the revision is not the newest of its key: see {@link PairFields}. */
    public long createRevision;

    /** 0 if the revision is not the newest of its key. */
    public long version;
}

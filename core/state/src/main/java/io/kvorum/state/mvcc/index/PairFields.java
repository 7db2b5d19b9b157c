package io.kvorum.state.mvcc.index;

/** A source of the create revision and the version of a pair that is not the newest of its key. */
@FunctionalInterface
public interface PairFields {
    /**
     * Sets the create revision and the version of a pair, unless they are set already.
     *
     * @param found has the revision of a put of the key in this slot
     * @return false if this source cannot provide them
     */
    boolean complete(IndexLeaf leaf, int slot, FoundRevision found);
}

package io.kvorum.state.mvcc;

import io.kvorum.state.mvcc.index.IndexLeaf;

/**
 * The key space as the operations of one write command saw it, for the answers, which are made when all of them are done:
 * rows never change, and the index tells which ones were there.
 */
public interface Moments {
    /**
     * The key space after so many changes of the command.
     *
     * @param changes 0 for before the first, {@link IndexLeaf#ALL_CHANGES} for after the last
     * @return may give up like {@link MvccStore#cachedPairs} if it comes from {@link MvccStore#cachedMoments}
     */
    PairSource after(int changes);
}

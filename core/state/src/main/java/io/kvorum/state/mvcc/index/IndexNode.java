package io.kvorum.state.mvcc.index;

/** A node of the key index. */
abstract sealed class IndexNode permits IndexBranch, IndexLeaf, SavedBranch {}

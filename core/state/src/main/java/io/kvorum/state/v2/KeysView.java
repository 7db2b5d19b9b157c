package io.kvorum.state.v2;

/**
 * The keys of one moment, for readers of any thread.
 *
 * @param index of the last change
 * @param bytes an estimate of what the tree takes in memory
 */
record KeysView(TreeNode root, long index, long bytes) {}

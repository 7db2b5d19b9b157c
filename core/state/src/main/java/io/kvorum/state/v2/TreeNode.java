package io.kvorum.state.v2;

import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A file or a directory with all that is in it. Immutable: a change makes new nodes from there up to the root.
 *
 * @param number names its row; larger than that of the directory it is in
 * @param value null for a directory
 * @param children by name; empty for a file
 * @param expiration when its lifetime ends: wall time in milliseconds, or {@link #PERMANENT}
 * @param modifiedIndex index of its last change
 * @param createdIndex index of its creation
 */
record TreeNode(
        long number,
        String value,
        PSortedMap<String, TreeNode> children,
        long expiration,
        long modifiedIndex,
        long createdIndex) {
    static final long PERMANENT = 0;

    private static final PSortedMap<String, TreeNode> EMPTY = TreePMap.empty(KeyPath.BY_BYTES);

    static final TreeNode ROOT = directory(0, PERMANENT, 0);

    /** A new file. */
    static TreeNode file(long number, String value, long expiration, long index) {
        return new TreeNode(number, value, EMPTY, expiration, index, index);
    }

    /** A new directory with nothing in it. */
    static TreeNode directory(long number, long expiration, long index) {
        return new TreeNode(number, null, EMPTY, expiration, index, index);
    }

    boolean isDirectory() {
        return value == null;
    }

    /** This directory with another child of that name. */
    TreeNode with(String name, TreeNode child) {
        return withChildren(children.plus(name, child));
    }

    TreeNode without(String name) {
        return withChildren(children.minus(name));
    }

    TreeNode withChildren(PSortedMap<String, TreeNode> newChildren) {
        return new TreeNode(number, value, newChildren, expiration, modifiedIndex, createdIndex);
    }

    TreeNode withExpiration(long newExpiration) {
        return new TreeNode(number, value, children, newExpiration, modifiedIndex, createdIndex);
    }

    /** This file after a change that keeps its creation. */
    TreeNode changed(String newValue, long newExpiration, long index) {
        return new TreeNode(number, newValue, children, newExpiration, index, createdIndex);
    }
}

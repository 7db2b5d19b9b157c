package io.kvorum.state.v2;

import io.kvorum.spi.storage.WriteBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The tree as the last change has left it. Each change adds its rows to a batch. One thread. */
final class KeyTree {
    /** What a node costs in memory beside its texts. */
    private static final int NODE_BYTES = 200;

    private TreeNode root;
    private long lastNode;
    private long bytes;
    private final Lifetimes lifetimes;

    /** An empty one. */
    KeyTree() {
        this(TreeNode.ROOT, 0, 0, new Lifetimes());
    }

    /**
     * One that was put together elsewhere.
     *
     * @param lastNode number of the node that was made last
     * @param bytes sum of {@link #bytesOf}
     */
    KeyTree(TreeNode root, long lastNode, long bytes, Lifetimes lifetimes) {
        this.root = root;
        this.lastNode = lastNode;
        this.bytes = bytes;
        this.lifetimes = lifetimes;
    }

    TreeNode root() {
        return root;
    }

    long lastNode() {
        return lastNode;
    }

    /** An estimate of what the tree takes in memory. */
    long bytes() {
        return bytes;
    }

    Lifetimes lifetimes() {
        return lifetimes;
    }

    static long bytesOf(String name, TreeNode node) {
        return NODE_BYTES
                + name.length()
                + (node.isDirectory() ? 0 : node.value().length());
    }

    Trail find(KeyPath path) {
        return Trail.from(root, path);
    }

    /**
     * Makes the node at the end of a path, and the directories that are missing before it (V68).
     *
     * @param trail leads nowhere, and no file is in the way
     * @param value null for a directory
     */
    TreeNode create(Trail trail, String value, long expiration, long index, WriteBatch batch) {
        KeyPath path = trail.path();
        int present = trail.nodes().size();
        List<TreeNode> made = new ArrayList<>();
        long parent = trail.deepest().number();
        for (int depth = present; depth <= path.depth(); depth++) {
            long number = ++lastNode;
            boolean last = depth == path.depth();
            TreeNode node = last && value != null
                    ? TreeNode.file(number, value, expiration, index)
                    : TreeNode.directory(number, last ? expiration : TreeNode.PERMANENT, index);
            String name = path.names().get(depth - 1);
            KeyRows.put(batch, node, parent, name);
            bytes += bytesOf(name, node);
            made.add(node);
            parent = number;
        }
        TreeNode created = made.get(made.size() - 1);
        lifetimes.add(created, path);
        TreeNode top = created;
        for (int i = made.size() - 2; i >= 0; i--) {
            top = made.get(i).with(path.names().get(present + i), top);
        }
        link(trail, present, top);
        return created;
    }

    /** Puts a node in the place of the one that the trail leads to; it has that one's number, and its children if any. */
    void replace(Trail trail, TreeNode node, WriteBatch batch) {
        KeyPath path = trail.path();
        int depth = path.depth();
        String name = path.names().get(depth - 1);
        KeyRows.put(batch, node, trail.nodes().get(depth - 1).number(), name);
        bytes += bytesOf(name, node) - bytesOf(name, trail.end());
        lifetimes.remove(trail.end());
        lifetimes.add(node, path);
        link(trail, depth, node);
    }

    /** Takes away the node that the trail leads to, with all that is in it. */
    void remove(Trail trail, WriteBatch batch) {
        int depth = trail.path().depth();
        String name = trail.path().names().get(depth - 1);
        Deque<TreeNode> gone = new ArrayDeque<>();
        gone.push(trail.end());
        bytes -= bytesOf(name, trail.end());
        while (!gone.isEmpty()) {
            TreeNode node = gone.pop();
            KeyRows.delete(batch, node);
            lifetimes.remove(node);
            node.children().forEach((childName, child) -> {
                bytes -= bytesOf(childName, child);
                gone.push(child);
            });
        }
        link(trail, depth - 1, trail.nodes().get(depth - 1).without(name));
    }

    /** Makes the nodes anew that lie before the one at this depth. */
    private void link(Trail trail, int depth, TreeNode node) {
        TreeNode top = node;
        for (int i = depth - 1; i >= 0; i--) {
            top = trail.nodes().get(i).with(trail.path().names().get(i), top);
        }
        root = top;
    }
}

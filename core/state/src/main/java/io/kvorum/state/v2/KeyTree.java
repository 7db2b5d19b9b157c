package io.kvorum.state.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.kvorum.spi.storage.HeapLayout;
import io.kvorum.spi.storage.WriteBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BiConsumer;

/** The tree as the last change has left it. Each change adds its rows to a batch. One thread. */
final class KeyTree {
    /** What a node costs in memory beside its texts. */
    private static final int NODE_BYTES = 200;

    private TreeNode root;
    private long lastNode;
    private long bytes;
    private long heapBytes;
    private long removedBytes;
    private final Lifetimes lifetimes;

    /** An empty one. */
    KeyTree() {
        this(TreeNode.ROOT, 0, new Lifetimes());
    }

    /**
     * One that was put together elsewhere.
     *
     * @param lastNode number of the node that was made last
     */
    KeyTree(TreeNode root, long lastNode, Lifetimes lifetimes) {
        this.root = root;
        this.lastNode = lastNode;
        this.lifetimes = lifetimes;
        forEachBelow(root, (name, node) -> count(1, name, node));
    }

    TreeNode root() {
        return root;
    }

    long lastNode() {
        return lastNode;
    }

    /** The size that counts towards the limit: one byte for each character. */
    long bytes() {
        return bytes;
    }

    long heapBytes() {
        return heapBytes + lifetimes.heapBytes();
    }

    /** The heap of all nodes that were ever replaced or removed. */
    long removedBytes() {
        return removedBytes;
    }

    Lifetimes lifetimes() {
        return lifetimes;
    }

    /** One character beyond Latin-1 makes a string use two bytes for each. Null takes none. */
    static long heapBytes(String text) {
        if (text == null) {
            return HeapLayout.currentBytesOf(0);
        }
        // The round trip uses vector instructions, and is several times faster than a loop over charAt.
        boolean latin1 = text.equals(new String(text.getBytes(ISO_8859_1), ISO_8859_1));
        return HeapLayout.currentBytesOf(latin1 ? text.length() : 2L * text.length());
    }

    /** @param sign 1 for a node that enters the tree, -1 for one that leaves it */
    private void count(int sign, String name, TreeNode node) {
        long heap = NODE_BYTES + heapBytes(name) + heapBytes(node.value());
        bytes += sign
                * ((long) NODE_BYTES
                        + name.length()
                        + (node.isDirectory() ? 0 : node.value().length()));
        heapBytes += sign * heap;
        removedBytes += sign < 0 ? heap : 0;
    }

    private static void forEachBelow(TreeNode top, BiConsumer<String, TreeNode> action) {
        Deque<TreeNode> directories = new ArrayDeque<>(List.of(top));
        while (!directories.isEmpty()) {
            directories.pop().children().forEach((name, child) -> {
                action.accept(name, child);
                if (child.isDirectory()) {
                    directories.push(child);
                }
            });
        }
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
            count(1, name, node);
            made.add(node);
            parent = number;
        }
        TreeNode created = made.get(made.size() - 1);
        TreeNode top = created;
        for (int i = made.size() - 2; i >= 0; i--) {
            top = made.get(i).with(path.names().get(present + i), top);
        }
        link(trail, present, top);
        lifetimes.add(created, path, root);
        return created;
    }

    /** Puts a node in the place of the one that the trail leads to; it has that one's number, and its children if any. */
    void replace(Trail trail, TreeNode node, WriteBatch batch) {
        KeyPath path = trail.path();
        int depth = path.depth();
        String name = path.names().get(depth - 1);
        KeyRows.put(batch, node, trail.nodes().get(depth - 1).number(), name);
        count(-1, name, trail.end());
        count(1, name, node);
        lifetimes.remove(trail.end());
        link(trail, depth, node);
        lifetimes.add(node, path, root);
    }

    /** Takes away the node that the trail leads to, with all that is in it. */
    void remove(Trail trail, WriteBatch batch) {
        int depth = trail.path().depth();
        String name = trail.path().names().get(depth - 1);
        BiConsumer<String, TreeNode> drop = (nodeName, node) -> {
            KeyRows.delete(batch, node);
            lifetimes.forget(node);
            count(-1, nodeName, node);
        };
        drop.accept(name, trail.end());
        forEachBelow(trail.end(), drop);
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

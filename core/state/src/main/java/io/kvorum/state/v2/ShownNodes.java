package io.kvorum.state.v2;

import io.kvorum.api.v2.KeyNode;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Nodes as clients see them at a time, in milliseconds of wall time. */
final class ShownNodes {
    private static final int SECOND = 1_000;

    private ShownNodes() {}

    /** A node without what is in it, as events show it. */
    static KeyNode alone(String key, TreeNode node, long time) {
        return shown(key, node, time, List.of());
    }

    /** A node with what is in it, but for hidden ones (V73). */
    static KeyNode withContent(String key, TreeNode node, long time, boolean recursive) {
        return shown(key, node, time, () -> content(key, node, time, recursive));
    }

    private static KeyNode shown(String key, TreeNode node, long time, Iterable<KeyNode> content) {
        return new KeyNode(
                key,
                node.value(),
                node.isDirectory(),
                node.expiration(),
                node.expiration() == TreeNode.PERMANENT ? 0 : secondsLeft(node.expiration() - time),
                content,
                node.modifiedIndex(),
                node.createdIndex());
    }

    private static Iterator<KeyNode> content(String key, TreeNode directory, long time, boolean recursive) {
        return directory.children().entrySet().stream()
                .filter(child -> !KeyPath.isHidden(child.getKey()))
                .map(child -> child(key, child, time, recursive))
                .iterator();
    }

    private static KeyNode child(String parent, Map.Entry<String, TreeNode> child, long time, boolean recursive) {
        String key = parent + "/" + child.getKey();
        return recursive ? withContent(key, child.getValue(), time, true) : alone(key, child.getValue(), time);
    }

    /** Rounded up, as long as something is left (V53). */
    private static long secondsLeft(long milliseconds) {
        return milliseconds / SECOND + (milliseconds % SECOND > 0 ? 1 : 0);
    }
}

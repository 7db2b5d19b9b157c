package io.kvorum.state.v2;

import io.kvorum.api.v2.KeyAnswer.Refusal;
import io.kvorum.api.v2.KeyError;
import java.util.ArrayList;
import java.util.List;

/**
 * Where a path leads.
 *
 * @param nodes those on the path from the root on, as far as there are any
 */
record Trail(KeyPath path, List<TreeNode> nodes) {
    static Trail from(TreeNode root, KeyPath path) {
        List<TreeNode> nodes = new ArrayList<>(path.depth() + 1);
        TreeNode node = root;
        while (node != null) {
            nodes.add(node);
            node = nodes.size() > path.depth()
                    ? null
                    : node.children().get(path.names().get(nodes.size() - 1));
        }
        return new Trail(path, nodes);
    }

    /** The node that the path names, or null if there is none. */
    TreeNode end() {
        return nodes.size() > path.depth() ? deepest() : null;
    }

    TreeNode deepest() {
        return nodes.get(nodes.size() - 1);
    }

    /** Whether a file lies where the path wants a directory. */
    boolean isBlocked() {
        return end() == null && !deepest().isDirectory();
    }

    /** Why there is no node: a file is in the way, or the first name that leads nowhere (V72). */
    Refusal missing(long index) {
        return isBlocked()
                ? new Refusal(KeyError.NOT_A_DIRECTORY, path.key(nodes.size() - 1), index)
                : new Refusal(KeyError.KEY_NOT_FOUND, path.key(nodes.size()), index);
    }
}

package io.kvorum.state.v2;

import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** The nodes that do not stay, the one that ends first in front (V97). One thread. */
final class Lifetimes {
    private static final Comparator<Lifetime> SOONEST_FIRST =
            Comparator.comparingLong(Lifetime::expiration).thenComparingLong(Lifetime::node);

    private final TreeMap<Lifetime, KeyPath> paths = new TreeMap<>(SOONEST_FIRST);

    /** The lifetime of one node; of two that end together the older node is first. */
    private record Lifetime(long expiration, long node) {}

    void add(TreeNode node, KeyPath path) {
        if (node.expiration() != TreeNode.PERMANENT) {
            paths.put(new Lifetime(node.expiration(), node.number()), path);
        }
    }

    void remove(TreeNode node) {
        if (node.expiration() != TreeNode.PERMANENT) {
            paths.remove(new Lifetime(node.expiration(), node.number()));
        }
    }

    boolean isEmpty() {
        return paths.isEmpty();
    }

    /** The node that ends first, if its time has come; else null. */
    KeyPath firstOverAt(long time) {
        Map.Entry<Lifetime, KeyPath> first = paths.firstEntry();
        return first != null && first.getKey().expiration() <= time ? first.getValue() : null;
    }
}

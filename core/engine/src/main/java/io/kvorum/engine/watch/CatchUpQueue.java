package io.kvorum.engine.watch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The lagging watchers that wait for a read. Those with the same interest leave together, and the interests take turns. Watch lane. */
final class CatchUpQueue {
    private final ArrayDeque<Interest> order = new ArrayDeque<>();

    /** Only looked up. */
    private final Map<Interest, List<Watcher>> watchers = new HashMap<>();

    boolean isEmpty() {
        return order.isEmpty();
    }

    void add(Watcher watcher) {
        Interest interest = Interest.of(watcher);
        if (!watchers.containsKey(interest)) {
            order.add(interest);
        }
        watchers.computeIfAbsent(interest, absent -> new ArrayList<>()).add(watcher);
    }

    /** Removes the watchers whose turn it is, in the order in which they came. */
    List<Watcher> remove() {
        return watchers.remove(order.remove());
    }

    /** Gives watchers that were removed but not served the next turn, unless others with their interest have come meanwhile. */
    void putBack(List<Watcher> unserved) {
        Interest interest = Interest.of(unserved.get(0));
        List<Watcher> later = watchers.put(interest, unserved);
        if (later == null) {
            order.push(interest);
        } else {
            unserved.addAll(later);
        }
    }
}

package io.kvorum.engine.v2;

import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.state.v2.KeyListener;
import io.kvorum.state.v2.KeyPath;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Those who wait, by the key they wait for; and who of them hears of an event (V104, V105). One thread. */
final class WaiterIndex {
    private final TreeMap<String, Set<Waiter>> byKey = new TreeMap<>();
    private int size;

    int size() {
        return size;
    }

    void add(Waiter waiter) {
        if (byKey.computeIfAbsent(waiter.key(), key -> new LinkedHashSet<>()).add(waiter)) {
            size++;
        }
    }

    void remove(Waiter waiter) {
        Set<Waiter> same = byKey.get(waiter.key());
        if (same != null && same.remove(waiter)) {
            size--;
            if (same.isEmpty()) {
                byKey.remove(waiter.key());
            }
        }
    }

    /** Takes all of them out, in the order of their keys. */
    List<Waiter> removeAll() {
        List<Waiter> all = new ArrayList<>();
        byKey.values().forEach(all::addAll);
        byKey.clear();
        size = 0;
        return all;
    }

    /**
     * Tells an event to those whom it concerns.
     *
     * @param removed as {@link KeyListener#changed} has it
     */
    void tell(KeyAnswer.Event event, Predicate<KeyPath> removed) {
        if (byKey.isEmpty()) {
            return;
        }
        KeyPath path = KeyPath.of(event.node().key());
        if (removed != null) {
            // Who streams the removed key itself hears of it once more below, as in etcd (V110).
            tellRemoval(event, path, removed);
        }
        for (int depth = 0; depth <= path.depth(); depth++) {
            boolean exact = depth == path.depth();
            boolean hidden = !exact && path.isHiddenBelow(depth);
            tell(path.key(depth), event, exact, !hidden);
        }
    }

    private void tellRemoval(KeyAnswer.Event event, KeyPath path, Predicate<KeyPath> removed) {
        String key = path.key();
        tell(key, event, true, true);
        // The slash is followed by the zero: between them lies what is below.
        NavigableMap<String, Set<Waiter>> below = byKey.subMap(key + "/", true, key + "0", false);
        for (String waitedFor : List.copyOf(below.keySet())) {
            KeyPath rest = KeyPath.of(waitedFor.substring(key.length()));
            if (removed.test(rest)) {
                tell(waitedFor, event, true, true);
            }
        }
    }

    private void tell(String key, KeyAnswer.Event event, boolean exact, boolean visible) {
        Set<Waiter> waiters = byKey.get(key);
        if (waiters == null) {
            return;
        }
        for (Iterator<Waiter> each = waiters.iterator(); each.hasNext(); ) {
            Waiter waiter = each.next();
            boolean concerned = exact || waiter.recursive() && visible;
            if (concerned && event.index() >= waiter.from() && !waiter.take(event)) {
                each.remove();
                size--;
            }
        }
        if (waiters.isEmpty()) {
            byKey.remove(key);
        }
    }
}

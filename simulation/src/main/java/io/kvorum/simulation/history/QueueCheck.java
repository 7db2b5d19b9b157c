package io.kvorum.simulation.history;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks that no key blocks the queue of a lock or an election after all leases have ended. */
public final class QueueCheck {
    private QueueCheck() {}

    /** Returns a violation for each key under the name that the history leaves behind. */
    public static List<String> judge(String name, List<TrueChange> truth) {
        Set<String> queue = new TreeSet<>();
        for (TrueChange change : truth) {
            if (change.value() == null) {
                queue.remove(change.key());
            } else if (change.key().startsWith(name + "/")) {
                queue.add(change.key());
            }
        }
        return queue.stream()
                .map(key -> "the key " + key + " blocks its queue long after its lease has ended")
                .toList();
    }
}

package io.kvorum.spring.integration;

import io.kvorum.client.recipe.Ownership;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The state of each lock that a thread holds or waits for. An entry is removed with its last user. Thread-safe. */
final class LocalLocks {
    private final ConcurrentMap<String, Entry> entries = new ConcurrentHashMap<>();

    static final class Entry {
        /** Provides reentrancy and memory visibility, and lets only one local thread into the cluster's queue. */
        final ReentrantLock mutex = new ReentrantLock(true);

        /** Guarded by {@link #mutex}. */
        @Nullable
        Ownership ownership;

        /** Holds and pending acquisitions; changed only inside the map's atomic operations. */
        private int users;
    }

    /** Each call needs one call of {@link #release}. */
    Entry retain(String name) {
        return entries.compute(name, (key, present) -> {
            Entry entry = present == null ? new Entry() : present;
            entry.users++;
            return entry;
        });
    }

    void release(String name) {
        entries.computeIfPresent(name, (key, entry) -> {
            entry.users--;
            return entry.users == 0 ? null : entry;
        });
    }

    Optional<Entry> heldByCurrentThread(String name) {
        return Optional.ofNullable(entries.get(name)).filter(entry -> entry.mutex.isHeldByCurrentThread());
    }

    int size() {
        return entries.size();
    }
}

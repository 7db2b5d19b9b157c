package io.kvorum.spring.integration;

import io.kvorum.client.recipe.DistributedReentrantLock;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/** The one instance of each lock that a thread holds or waits for. An entry is removed with its last user. Thread-safe. */
final class LocalLocks {
    private final ConcurrentMap<String, Entry> entries = new ConcurrentHashMap<>();
    private final Function<String, DistributedReentrantLock> factory;

    /** @param users the number of holds plus the number of pending acquisitions */
    private record Entry(DistributedReentrantLock lock, int users) {}

    LocalLocks(Function<String, DistributedReentrantLock> factory) {
        this.factory = factory;
    }

    /** Each call needs one call of {@link #release}. */
    DistributedReentrantLock retain(String name) {
        return entries.compute(
                        name,
                        (key, present) -> present == null
                                ? new Entry(factory.apply(name), 1)
                                : new Entry(present.lock(), present.users() + 1))
                .lock();
    }

    void release(String name) {
        entries.computeIfPresent(
                name, (key, entry) -> entry.users() == 1 ? null : new Entry(entry.lock(), entry.users() - 1));
    }

    Optional<DistributedReentrantLock> heldByCurrentThread(String name) {
        return Optional.ofNullable(entries.get(name)).map(Entry::lock).filter(lock -> lock.holdCount() > 0);
    }

    int size() {
        return entries.size();
    }
}

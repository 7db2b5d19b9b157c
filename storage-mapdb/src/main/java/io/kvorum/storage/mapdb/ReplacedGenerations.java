package io.kvorum.storage.mapdb;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The files of replaced stores, which stay on the disk until their last snapshot is closed. Any thread. */
final class ReplacedGenerations {
    private record Replaced(Generation generation, long bytes) {}

    private final Queue<Replaced> pinned = new ConcurrentLinkedQueue<>();

    /** Called before {@code old} is closed. */
    void add(Generation old, Generation successor) {
        if (old.hasSnapshots()) {
            pinned.add(new Replaced(old, old.bytesNotSharedWith(successor)));
        }
    }

    long pinnedBytes() {
        pinned.removeIf(replaced -> !replaced.generation().hasSnapshots());
        return pinned.stream().mapToLong(Replaced::bytes).sum();
    }
}

package io.kvorum.tck.service;

import io.kvorum.tck.Await;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** A service's timers and inner calls that have yet to call back, so that a test can let them run on a machine of any speed. Any thread. */
final class PendingWork {
    /** The longest chain of callbacks that is awaited, because some services never rest. */
    private static final int ROUNDS = 8;

    /** Of all timers in such a chain together. */
    private static final Duration DELAYS_MAX = Duration.ofSeconds(1);

    private final Set<Item> items = ConcurrentHashMap.newKeySet();

    /** One timer or inner call. */
    final class Item {
        private final Duration delay;
        private CompletableFuture<Void> next = new CompletableFuture<>();

        private Item(Duration delay) {
            this.delay = delay;
        }

        /** A repeating timer has run. */
        synchronized void repeat() {
            if (next.complete(null)) {
                next = new CompletableFuture<>();
            }
        }

        synchronized void end() {
            items.remove(this);
            next.complete(null);
        }

        /** Gives up on an item that never calls back, such as a watch without watchers. */
        private synchronized CompletableFuture<Void> nextCallback() {
            return next.copy()
                    .orTimeout(ServiceUnderTest.CALL_SECONDS, TimeUnit.SECONDS)
                    .exceptionallyAsync(timeout -> {
                        end();
                        return null;
                    });
        }
    }

    Item add(Duration delay) {
        Item item = new Item(delay.isNegative() ? Duration.ZERO : delay);
        items.add(item);
        return item;
    }

    /** Waits for the service's queued tasks and the pending items, and then for those that they have caused. */
    void await(Executor lane) {
        Duration remaining = DELAYS_MAX;
        for (int round = 0; round < ROUNDS; round++) {
            Await.result(CompletableFuture.runAsync(() -> {}, lane));
            Duration limit = remaining;
            List<Item> due = items.stream()
                    .filter(item -> item.delay.compareTo(limit) <= 0)
                    .toList();
            due.stream().map(Item::nextCallback).toList().forEach(CompletableFuture::join);
            remaining = limit.minus(due.stream()
                    .map(item -> item.delay)
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO));
        }
    }
}

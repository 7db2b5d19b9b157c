package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.awaitQueue;
import static io.kvorum.e2e.client.recipe.Checks.next;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.error.LeaseLostException;
import io.kvorum.client.keys.Change;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.testing.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * In each round a holder stops renewing its lease, as a paused process would. Another contender gets the lock when the lease has expired, and
 * the first holder's next write must be rejected. Many locks run side by side, because each round lasts a TTL.
 */
final class FencingRounds {
    private static final int LOCKS_MAX = 100;
    private static final Duration TTL = Duration.ofSeconds(2);

    private final EtcdClient client;
    private final String name;
    private final AtomicInteger remaining = new AtomicInteger();
    private final AtomicInteger rejected = new AtomicInteger();

    FencingRounds(EtcdClient client, String name) {
        this.client = client;
        this.name = name;
    }

    void run(int rounds) {
        run(rounds, () -> {});
    }

    /** @param fault called again and again on this thread until all rounds are done */
    void run(int rounds, Runnable fault) {
        long first = client.put(name + "/start", "");
        remaining.set(rounds);
        CompletableFuture<?> all = CompletableFuture.allOf(IntStream.range(0, Math.min(rounds, LOCKS_MAX))
                .mapToObj(lock -> client.async(() -> compete(lock)))
                .toArray(CompletableFuture[]::new));
        while (!Await.holdsWithin(Duration.ofSeconds(1), all::isDone)) {
            fault.run();
        }
        all.join();
        assertThat(rejected).hasValue(rounds);
        checkHistory(first, rounds);
        awaitQueue(client, name + "/lock", 0);
    }

    private boolean compete(int number) throws InterruptedException {
        DistributedLock lock =
                DistributedLock.of(client, name + "/lock/" + number).withTtl(LONG_TTL);
        String resource = name + "/resource/" + number;
        while (remaining.getAndDecrement() > 0) {
            Ownership paused = holdAndPause(lock, resource);
            try (Ownership successor = lock.lock()) {
                assertThat(write(paused, resource))
                        .as("a write after the lease expired is accepted")
                        .isFalse();
                assertThat(write(successor, resource)).isTrue();
                assertThat(write(paused, resource))
                        .as("a write after the successor's is accepted")
                        .isFalse();
                rejected.incrementAndGet();
            }
        }
        return true;
    }

    private Ownership holdAndPause(DistributedLock lock, String resource) throws InterruptedException {
        while (true) {
            try (KeptLease lease = retrying(() -> client.keep(TTL))) {
                Ownership held = lock.lock(lease);
                write(held, resource); // a fault may already have cost it the lease
                return held;
            } catch (LeaseLostException duringAFault) {
                // The round needs a holder.
            }
        }
    }

    private boolean write(Ownership owner, String resource) {
        try {
            retrying(() -> owner.keys().put(resource, Long.toString(owner.fencingToken())));
            return true;
        } catch (FencedException fenced) {
            return false;
        }
    }

    private <T> T retrying(Supplier<T> request) {
        return Await.answer(Duration.ofMinutes(5), () -> "a response", () -> {
            try {
                return Optional.of(request.get());
            } catch (EtcdException failure) {
                if (!client.isTransient(failure)) {
                    throw failure;
                }
                return Optional.empty();
            }
        });
    }

    /** Replays the history: every write to a resource carries the token of the oldest key in its lock's queue at that revision. */
    private void checkHistory(long first, int rounds) {
        long last = retrying(() -> client.put(name + "/end", ""));
        BlockingQueue<Change<String, String>> history = new LinkedBlockingQueue<>();
        Map<String, TreeMap<Long, String>> queues = new HashMap<>();
        int writes = 0;
        try (Watcher watcher =
                Keys.strings(client).watchPrefix(name + "/", first + 1, history::add, Throwable::printStackTrace)) {
            for (Change<String, String> change = next(history); change.revision() < last; change = next(history)) {
                String[] path = change.key().substring(name.length() + 1).split("/");
                TreeMap<Long, String> queue =
                        queues.computeIfAbsent(path.length > 1 ? path[1] : "", unused -> new TreeMap<>());
                if (path[0].equals("resource")) {
                    assertThat(change.value())
                            .as(change.toString())
                            .contains(queue.firstKey().toString());
                    writes++;
                } else if (change.entry().isPresent()) {
                    queue.put(change.revision(), change.key());
                } else {
                    queue.values().remove(change.key());
                }
            }
        }
        assertThat(writes).isGreaterThanOrEqualTo(rounds);
    }
}

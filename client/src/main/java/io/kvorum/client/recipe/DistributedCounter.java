package io.kvorum.client.recipe;

import io.kvorum.api.error.Retry;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.CounterBatches.Addition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A 64-bit counter, stored as decimal text in one key. A missing key counts as 0. Immutable and thread-safe. */
public final class DistributedCounter {
    private static final int BACKOFF_MILLIS_MAX = 64;

    private final EtcdClient client;
    private final String key;

    private DistributedCounter(EtcdClient client, String key) {
        this.client = client.persistent();
        this.key = key;
    }

    /** Returns the counter in this key. Makes no request. */
    public static DistributedCounter of(EtcdClient client, String key) {
        return new DistributedCounter(client, key);
    }

    /**
     * Returns the current value.
     *
     * @throws IllegalStateException if the key does not hold a number
     */
    public long get() {
        return valueOf(Keys.strings(client).entry(key));
    }

    /** Adds 1; see {@link #addAndGet}. */
    public long incrementAndGet() {
        return addAndGet(1);
    }

    /**
     * Adds to the counter, and returns the new value. If this returns, the addition was applied exactly once. It is never applied twice.
     * Concurrent additions through one client share a write, so a call may first wait for the write that is in progress.
     *
     * @throws EtcdException with {@link Retry#UNKNOWN_OUTCOME} if the addition may or may not have been applied. With etcd, any lost response
     *     causes this. Kvorum recognises a retried write, so with Kvorum the outcome is unknown only if no member
     *     responds within the client's timeout, or if the caller is interrupted or the client is closed during the
     *     write
     * @throws ArithmeticException if the result would overflow
     * @throws IllegalStateException if the key does not hold a number
     */
    public long addAndGet(long delta) {
        return client.shared(CounterBatches.class, CounterBatches::new).add(client, key, delta, this::write);
    }

    /** Applies the additions in order with one compare-and-set, except those that would overflow. */
    private void write(List<Addition> batch) {
        for (int backoff = 1; ; backoff = Math.min(2 * backoff, BACKOFF_MILLIS_MAX)) {
            Optional<Entry<String, String>> current = readBeforeWriting();
            long value = valueOf(current);
            Map<Addition, Long> results = new HashMap<>();
            for (Addition addition : batch) {
                try {
                    if (!addition.result().isDone()) {
                        value = Math.addExact(value, addition.delta());
                        results.put(addition, value);
                    }
                } catch (ArithmeticException overflow) {
                    addition.result().completeExceptionally(overflow);
                }
            }
            if (results.isEmpty() || compareAndSet(current, value)) {
                results.forEach((addition, result) -> addition.result().complete(result));
                return;
            }
            Deadline.jittered(backoff).sleep();
        }
    }

    private boolean compareAndSet(Optional<Entry<String, String>> current, long value) {
        return Keys.strings(client)
                .transaction()
                .withRequestId()
                .ifModRevision(key, current.map(Entry::modRevision).orElse(0L))
                .put(key, Long.toString(value))
                .commit()
                .succeeded();
    }

    private Optional<Entry<String, String>> readBeforeWriting() {
        try {
            return Keys.strings(client).entry(key);
        } catch (EtcdException failure) {
            throw failure.beforeWriting();
        }
    }

    private long valueOf(Optional<Entry<String, String>> entry) {
        try {
            return entry.map(found -> Long.parseLong(found.value().strip())).orElse(0L);
        } catch (NumberFormatException notANumber) {
            throw new IllegalStateException("the counter " + key + " does not hold a decimal 64-bit number");
        }
    }
}

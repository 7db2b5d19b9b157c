package io.kvorum.client.recipe;

import io.kvorum.api.error.Retry;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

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
     *
     * @throws EtcdException with {@link Retry#UNKNOWN_OUTCOME} if the addition may or may not have been applied. With etcd, any lost response
     *     causes this. Kvorum recognises a retried write, so it happens only if no member responds within the client's timeout
     * @throws ArithmeticException if the result would overflow
     * @throws IllegalStateException if the key does not hold a number
     */
    public long addAndGet(long delta) {
        for (int backoff = 1; ; backoff = Math.min(2 * backoff, BACKOFF_MILLIS_MAX)) {
            Optional<Entry<String, String>> current = readBeforeWriting();
            long next = Math.addExact(valueOf(current), delta);
            if (Keys.strings(client.called(UUID.randomUUID().toString()))
                    .transaction()
                    .ifModRevision(key, current.map(Entry::modRevision).orElse(0L))
                    .put(key, Long.toString(next))
                    .commit()
                    .succeeded()) {
                return next;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextInt(backoff));
            } catch (InterruptedException interrupted) {
                throw notApplied(Deadline.interrupted(interrupted));
            }
        }
    }

    private Optional<Entry<String, String>> readBeforeWriting() {
        try {
            return Keys.strings(client).entry(key);
        } catch (EtcdException failure) {
            throw notApplied(failure);
        }
    }

    /** A failure between two writes leaves no doubt about the outcome. */
    private static EtcdException notApplied(EtcdException failure) {
        return failure.retry() == Retry.UNKNOWN_OUTCOME
                ? new EtcdException(failure.status(), failure.text(), Retry.SAFE, failure)
                : failure;
    }

    private long valueOf(Optional<Entry<String, String>> entry) {
        try {
            return entry.map(found -> Long.parseLong(found.value().strip())).orElse(0L);
        } catch (NumberFormatException notANumber) {
            throw new IllegalStateException("the counter " + key + " does not hold a decimal 64-bit number");
        }
    }
}

package io.kvorum.client.recipe;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.keys.Codec;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * A first-in, first-out work queue with the keys of the {@code Queue} in etcd's Go recipes: the name, a slash, and a time in nanoseconds.
 * The order is that of the revisions, not of the clocks. {@link #take} deletes an item, so it is gone if its consumer then crashes, whereas
 * {@link #claim} keeps it until it is completed. Other keys under the name are ignored. Immutable and thread-safe.
 *
 * @param <V> the type of the items
 */
public final class DistributedQueue<V> {
    private final Keys<String, V> keys;
    private final EtcdClient client;
    private final QueueItems items;
    private final Duration ttl;

    private DistributedQueue(Keys<String, V> keys, QueueItems items, Duration ttl) {
        this.keys = keys;
        this.client = keys.client();
        this.items = items;
        this.ttl = ttl;
    }

    /** Returns the queue of this name, with the codec, lease and fences of {@code keys}. Makes no request. */
    public static <V> DistributedQueue<V> of(Keys<String, V> keys, String name) {
        return new DistributedQueue<>(keys, new QueueItems(keys.client(), name), Leases.DEFAULT_TTL);
    }

    /** Returns this queue with another TTL, in whole seconds: how long a claim outlives a consumer that crashes or is cut off; 10 by default. */
    public DistributedQueue<V> withTtl(Duration newTtl) {
        return new DistributedQueue<>(keys, items, Leases.checkTtl(newTtl));
    }

    /**
     * Adds an item, exactly once if this returns.
     *
     * @throws EtcdException with {@link Retry#UNKNOWN_OUTCOME} as {@link DistributedCounter#addAndGet} does
     */
    public void add(V item) {
        String key;
        do {
            key = items.name() + "/" + ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
        } while (!keys.transaction()
                .withRequestId()
                .ifAbsent(key)
                .put(key, item)
                .commit()
                .succeeded());
    }

    /**
     * Removes the oldest unclaimed item, and waits for one if necessary, also through outages. An interrupt during the removal stays pending,
     * so that the item is not lost.
     *
     * @throws EtcdException with {@link Retry#UNKNOWN_OUTCOME} if the item that the message names may have been removed
     */
    public Entry<String, V> take() throws InterruptedException {
        return poll(Deadline.NEVER).orElseThrow();
    }

    /** Like {@link #take}, but returns empty after the timeout, or throws if the cluster is unavailable then. */
    public Optional<Entry<String, V>> poll(Duration timeout) throws InterruptedException {
        return poll(Retries.after(timeout));
    }

    private Optional<Entry<String, V>> poll(Deadline deadline) throws InterruptedException {
        return items.first(deadline, item -> remove(keys.decode(item), deadline));
    }

    private Optional<Entry<String, V>> remove(Entry<String, V> item, Deadline deadline) throws InterruptedException {
        while (true) {
            Retries.checkInterrupt();
            try {
                var removal = items.ifAvailable(keys, item).delete(item.key()).commitAsync();
                return removal.join().succeeded() ? Optional.of(item) : Optional.empty();
            } catch (CompletionException failed) {
                if (!(failed.getCause() instanceof EtcdException failure)) {
                    throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
                }
                if (failure.retry() == Retry.UNKNOWN_OUTCOME) {
                    String text = "the item " + item + " may have been removed: " + failure.text();
                    throw new EtcdException(failure.status(), text, failure.retry(), failure);
                }
                Retries.requireTransient(client, failure);
                if (deadline.passed()) {
                    throw failure;
                }
                Retries.backOff();
            }
        }
    }

    /**
     * Claims the oldest unclaimed item, and waits for one if necessary, also through outages. Other consumers skip the item until the claim is
     * closed or lost. Consumers of etcd's Go recipes ignore claims, so they must not use the same queue.
     */
    public Claim<V> claim() throws InterruptedException {
        return claim(Deadline.NEVER).orElseThrow();
    }

    /** Like {@link #claim}, but returns empty after the timeout, or throws if the cluster is unavailable then. */
    public Optional<Claim<V>> tryClaim(Duration timeout) throws InterruptedException {
        return claim(Retries.after(timeout));
    }

    private Optional<Claim<V>> claim(Deadline deadline) throws InterruptedException {
        return items.first(deadline, item -> Retries.call(client, deadline, () -> claim(keys.decode(item))));
    }

    /** Safe to repeat: revoking the lease of a failed attempt undoes a put whose response was lost. */
    private Optional<Claim<V>> claim(Entry<String, V> item) {
        KeptLease lease = client.keep(ttl);
        String key = items.claimKey(item.key());
        Optional<Claim<V>> claim = Optional.empty();
        try {
            Keys<String, String> leased = keys.withValues(Codec.STRING).withLease(lease.id());
            var result = items.ifAvailable(leased, item).put(key, "").commit();
            if (result.succeeded()) {
                WaitQueue lock = WaitQueue.of(client, keys.encodeKey(key), new Admission.Exclusive());
                Ticket ticket = new Ticket(lock.withTtl(ttl), lease, keys.encodeKey(key), result.revision());
                claim = Optional.of(new Claim<>(keys, item, ticket));
            }
            return claim;
        } catch (EtcdException failure) {
            boolean expired = failure.is(ErrorCode.LEASE_NOT_FOUND);
            throw expired ? EtcdException.unreached("the lease expired before it claimed " + item, failure) : failure;
        } finally {
            if (claim.isEmpty()) {
                Leases.revoke(client, lease, ttl);
            }
        }
    }
}

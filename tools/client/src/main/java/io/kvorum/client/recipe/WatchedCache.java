package io.kvorum.client.recipe;

import io.kvorum.api.mvccpb.Event;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.keys.Change;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.keys.Listing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An in-memory copy of the keys under a prefix, kept current by a watch. Reads make no request. The copy always equals the cluster's state at
 * some revision, and may lag behind the latest one. It reloads itself after a compaction, a reconnect or a restore. Thread-safe.
 */
public final class WatchedCache<K, V> implements Subscription {
    private final Keys<K, V> keys;
    private final PrefixMirror mirror;
    private final Worker worker = new Worker();
    private final Consumer<? super Change<K, V>> onChange;
    private final Consumer<Boolean> onStale;
    private volatile boolean ended;
    private boolean reportedStale;

    private WatchedCache(Builder<K, V> builder) {
        keys = builder.keys;
        onChange = builder.onChange;
        onStale = builder.onStale;
        mirror = new PrefixMirror(keys.client(), builder.prefix, builder.maxStaleness, new Notifier());
    }

    /** Starts describing a cache of the keys with this prefix. */
    public static <K, V> Builder<K, V> of(Keys<K, V> keys, K prefix) {
        return new Builder<>(keys, new KeyPrefix(keys.encodeKey(prefix)));
    }

    /** Returns the cached value of a key, which is given in full, with its prefix. */
    public Optional<V> get(K key) {
        return mirror.get(keys.encodeKey(key)).map(stored -> keys.decode(stored).value());
    }

    /** Returns all cached entries at one revision. Use this to read several keys consistently. */
    public Listing<K, V> snapshot() {
        PrefixMirror.Contents contents = mirror.contents();
        return new Listing<>(
                contents.entries().stream().map(keys::decode).toList(),
                contents.header().getRevision());
    }

    /**
     * Whether the cache may be missing writes that are older than its {@linkplain Builder#maxStaleness maximum staleness}, or has stopped. A
     * stale cache keeps serving what it has.
     */
    public boolean isStale() {
        return ended || mirror.isStale();
    }

    @Override
    public CompletableFuture<Void> stopped() {
        return worker.stopped();
    }

    @Override
    public void close() {
        worker.close();
    }

    private void run() throws InterruptedException {
        try {
            notifyChanges(mirror.contents().entries().stream()
                    .map(entry -> Event.newBuilder().setKv(entry).build())
                    .toList());
            mirror.run();
        } catch (RuntimeException permanent) {
            ended = true;
            notifyStaleness();
            throw permanent;
        } finally {
            ended = true;
        }
    }

    private void notifyChanges(List<Event> events) {
        events.forEach(event -> worker.callBack(() -> onChange.accept(keys.decode(event))));
    }

    private void notifyStaleness() {
        boolean stale = isStale();
        if (stale != reportedStale) {
            reportedStale = stale;
            worker.callBack(() -> onStale.accept(stale));
        }
    }

    private final class Notifier implements PrefixMirror.Observer {
        @Override
        public void changed(List<Event> events) {
            notifyChanges(events);
        }

        @Override
        public void checked() {
            notifyStaleness();
        }
    }

    /**
     * Describes a cache. Listeners run one at a time on the cache's thread, and delay updates while they run. Their exceptions go to the
     * uncaught exception handler and do not stop the cache. Not thread-safe.
     */
    public static final class Builder<K, V> {
        private final Keys<K, V> keys;
        private final KeyPrefix prefix;
        private Duration maxStaleness = PrefixMirror.DEFAULT_MAX_STALENESS;
        private Consumer<? super Change<K, V>> onChange = change -> {};
        private Consumer<Boolean> onStale = stale -> {};

        private Builder(Keys<K, V> keys, KeyPrefix prefix) {
            this.keys = keys;
            this.prefix = prefix;
        }

        /**
         * Sets the listener for changes. It first receives each initial key, and then each change after the cache has applied it. After a
         * reload it receives only the differences, without intermediate versions.
         */
        public Builder<K, V> onChange(Consumer<? super Change<K, V>> listener) {
            onChange = listener;
            return this;
        }

        /**
         * Sets the listener that receives true when the cache becomes stale, and false when it is current again. It can lag behind {@link
         * WatchedCache#isStale()} by the client's timeout.
         */
        public Builder<K, V> onStale(Consumer<Boolean> listener) {
            onStale = listener;
            return this;
        }

        /**
         * Sets how long the cache may go without proof that it is current; 10 seconds by default, and at least one. The cache makes four small
         * linearizable reads in that time.
         */
        public Builder<K, V> maxStaleness(Duration limit) {
            if (limit.toSeconds() < 1 || limit.toDays() > 365) {
                throw new IllegalArgumentException(
                        "the maximum staleness must be between one second and a year, but is " + limit);
            }
            maxStaleness = limit;
            return this;
        }

        /**
         * Loads the keys and starts watching them.
         *
         * @throws EtcdException if the first load fails
         */
        public WatchedCache<K, V> start() {
            WatchedCache<K, V> cache = new WatchedCache<>(this);
            cache.mirror.load();
            cache.worker.start(keys.client(), cache::run);
            return cache;
        }
    }
}

package io.kvorum.state.cache;

import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.Metrics.Counter;
import java.util.function.LongSupplier;

/** Counts the hits and misses of one cache, and publishes its capacity. Any thread. */
public record CacheMeters(Counter hits, Counter misses) {
    /** For a cache that is limited by size. */
    public static CacheMeters ofBytes(Metrics metrics, String cache, LongSupplier capacity) {
        metrics.gauge("kvorum_cache_capacity_bytes", "Size limit of a cache.", capacity::getAsLong, "cache", cache);
        return of(metrics, cache);
    }

    /** For a cache that is limited by the number of its entries. */
    public static CacheMeters ofEntries(Metrics metrics, String cache, long capacity) {
        metrics.gauge("kvorum_cache_capacity_entries", "Limit of a cache's entries.", () -> capacity, "cache", cache);
        return of(metrics, cache);
    }

    /** Counts one lookup, and returns whether it was a hit. */
    public boolean count(boolean hit) {
        (hit ? hits : misses).increment();
        return hit;
    }

    private static CacheMeters of(Metrics metrics, String cache) {
        return new CacheMeters(
                metrics.counter("kvorum_cache_hits_total", "Items that were served from a cache.", "cache", cache),
                metrics.counter("kvorum_cache_misses_total", "Items that were not in a cache.", "cache", cache));
    }
}

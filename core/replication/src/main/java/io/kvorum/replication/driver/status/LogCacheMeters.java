package io.kvorum.replication.driver.status;

import io.kvorum.spi.runtime.Metrics;

/** Counts the entries for followers that were still in memory, and those that were read from the log. Protocol lane. */
public final class LogCacheMeters {
    private final Metrics.Counter hits;
    private final Metrics.Counter misses;
    private long published;

    public LogCacheMeters(Metrics metrics, long capacityBytes) {
        metrics.gauge("kvorum_cache_capacity_bytes", "Size limit of a cache.", () -> capacityBytes, "cache", "log");
        hits = metrics.counter("kvorum_cache_hits_total", "Items that were served from a cache.", "cache", "log");
        misses = metrics.counter("kvorum_cache_misses_total", "Items that were not in a cache.", "cache", "log");
    }

    /** Takes the protocol's count of hits since startup. */
    public void publishHits(long total) {
        if (total > published) {
            hits.add(total - published);
            published = total;
        }
    }

    public void addMisses(int entries) {
        misses.add(entries);
    }
}

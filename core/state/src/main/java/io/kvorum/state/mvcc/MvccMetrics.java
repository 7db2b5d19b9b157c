package io.kvorum.state.mvcc;

import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.Metrics.Counter;
import java.util.concurrent.atomic.LongAdder;

/** The measurements of the key space, under etcd's names. */
final class MvccMetrics {
    private final Counter puts;
    private final Counter deletes;
    private final Counter ranges;
    private final Counter transactions;
    private final Counter searches;
    private final Counter compactedRevisions;
    private final LongAdder putBytes = new LongAdder();

    MvccMetrics(Metrics metrics, MvccStore store, Compaction compaction) {
        puts = metrics.counter("etcd_mvcc_put_total", "Total number of puts seen by this member.");
        deletes = metrics.counter("etcd_mvcc_delete_total", "Total number of deletes seen by this member.");
        ranges = metrics.counter("etcd_mvcc_range_total", "Total number of ranges seen by this member.");
        transactions = metrics.counter("etcd_mvcc_txn_total", "Total number of txns seen by this member.");
        searches = metrics.counter("kvorum_mvcc_searches_total", "Number of key index searches made for reads.");
        compactedRevisions =
                metrics.counter("etcd_debugging_mvcc_db_compaction_keys_total", "Total number of db keys compacted.");
        // A gauge, although it only grows: that is its type in etcd.
        metrics.gauge(
                "etcd_debugging_mvcc_total_put_size_in_bytes",
                "The total size of put kv pairs seen by this member.",
                putBytes::sum);
        metrics.gauge(
                "etcd_debugging_mvcc_keys_total",
                "Total number of keys.",
                () -> store.index().live());
        metrics.gauge(
                "etcd_debugging_mvcc_current_revision", "The current revision of store.", store::publishedRevision);
        metrics.gauge(
                "etcd_debugging_mvcc_compact_revision",
                "The revision of the last compaction in store.",
                store::compactRevision);
        metrics.gauge(
                "kvorum_mvcc_compaction_buffer_bytes",
                "Heap taken by the revisions that a compaction has yet to delete from the storage.",
                compaction::bufferedBytes);
    }

    void put(long bytes) {
        puts.increment();
        putBytes.add(bytes);
    }

    void search() {
        searches.increment();
    }

    /** Reads that were carried out. */
    void ranges(int count) {
        ranges.add(count);
    }

    /** See {@link MvccStore#countOperations}. */
    void operations(int rangesNow, int rangesLater, int putsDone, int deletions) {
        ranges.add(rangesNow);
        deletes.add(deletions);
        if (rangesNow + rangesLater + putsDone + deletions > 1) {
            transactions.increment();
        }
    }

    void compacted(int revisions) {
        compactedRevisions.add(revisions);
    }
}

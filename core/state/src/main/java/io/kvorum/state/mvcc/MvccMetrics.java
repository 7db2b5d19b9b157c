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
        puts = metrics.counter("etcd_mvcc_put_total", "Put operations executed.");
        deletes = metrics.counter("etcd_mvcc_delete_total", "Delete operations executed.");
        ranges = metrics.counter("etcd_mvcc_range_total", "Range reads executed.");
        transactions = metrics.counter("etcd_mvcc_txn_total", "Transactions that executed more than one operation.");
        searches = metrics.counter("kvorum_mvcc_searches_total", "Number of key index searches made for reads.");
        compactedRevisions = metrics.counter(
                "etcd_debugging_mvcc_db_compaction_keys_total", "Key revisions removed by compactions.");
        // A gauge, although it only grows: that is its type in etcd.
        metrics.gauge(
                "etcd_debugging_mvcc_total_put_size_in_bytes",
                "Bytes of keys and values written since startup.",
                putBytes::sum);
        metrics.gauge(
                "etcd_debugging_mvcc_keys_total",
                "Keys that exist at the current revision.",
                () -> store.index().live());
        metrics.gauge(
                "etcd_debugging_mvcc_current_revision",
                "Latest revision that clients can read on this member.",
                store::publishedRevision);
        metrics.gauge(
                "etcd_debugging_mvcc_compact_revision",
                "Revision below which the history has been discarded.",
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

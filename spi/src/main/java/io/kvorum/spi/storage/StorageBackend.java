package io.kvorum.spi.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * An open store of rows.
 *
 * <p>Made and opened by {@link StorageFactory#create}. The <i>writer</i> makes one call at a time, not always from the same thread;
 * {@code apply}, {@code flush}, {@code snapshot}, {@link LoadedRows#install} and {@code close} are its calls. Readers come from any thread at any time.
 *
 * <p>Every method throws {@link StorageException} when the instance has become unusable (STO-9), and
 * {@link StorageCorruptionException} when it meets damage (STO-8).
 */
public interface StorageBackend extends RowSource, AutoCloseable {
    /**
     * Applies a batch: its changes in order, the last one for a key counts.
     *
     * <p>Thread: the writer. May block for the page cache, not for a sync. Visible when it returns (STO-3), durable only
     * after a later {@link #flush}. The batch is the caller's again afterwards; keys and values are shared, as they never
     * change.
     */
    void apply(WriteBatch batch);

    /**
     * Makes every batch applied before this call durable, as one prefix (STO-2).
     *
     * <p>Thread: the writer; constant time there as far as the backend can. One in flight: the engine waits for the stage
     * before it calls again. The stage completes on any thread, possibly before the call returns; on a full disk it waits until
     * there is space or the storage is closed, as do {@link #apply} and {@link LoadedRows#install}. Any other I/O error, and every failed
     * sync, fails the stage: the instance is then unusable and the member stops (STO-9).
     */
    CompletionStage<Void> flush();

    /** The value of a row, or null if there is none. Any thread; may block for the disk. */
    @Override
    Bytes get(Keyspace keyspace, Bytes key);

    /**
     * Looks up many keys and hands over the rows that exist, in the order of the keys.
     *
     * <p>Any thread. The default asks one by one; a backend whose rows lie near each other may do better.
     *
     * @param keys ascending
     */
    default void getAll(Keyspace keyspace, List<Bytes> keys, RowVisitor visitor) {
        for (Bytes key : keys) {
            Bytes value = get(keyspace, key);
            if (value != null) {
                visitor.row(key, value);
            }
        }
    }

    /**
     * Walks over the rows of a range (STO-4).
     *
     * <p>Any thread; the cursor belongs to the one that opened it, is short-lived and must be closed. Rows applied
     * meanwhile may or may not show.
     *
     * @param descending from the end of the range to its start
     * @param limit rows at most; a positive number
     */
    @Override
    RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit);

    /** A frozen view of the rows after the last applied batch (STO-5). Thread: the writer, between batches. */
    StorageSnapshot snapshot();

    /**
     * Writes rows beside the present ones, which nothing changes before {@link LoadedRows#install} (STO-6). What a crash
     * or a failure leaves of it is cleared away, at the next opening at the latest.
     *
     * <p>Thread: any one, beside the writer and readers; one load at a time, and none when the writer calls {@link #close}.
     * Blocks for as long as it takes: the writer goes on meanwhile.
     *
     * @throws StorageFullException if the disk has no space for them
     * @throws StorageException if they could not be written
     */
    LoadedRows load(SortedRows rows);

    /** Loads rows and installs them. Thread: the writer; blocks for as long as it takes. */
    default void replaceAll(SortedRows rows) {
        try (LoadedRows loaded = load(rows)) {
            loaded.install();
        }
    }

    /** A faster way to copy all rows to a storage of the same format; empty if there is none. Constant while open. Any thread. */
    @Experimental
    default Optional<StorageImages> images() {
        return Optional.empty();
    }

    /**
     * Gives space of deleted rows back (STO-10). May run beside reads and writes; a call during a run joins it.
     *
     * <p>Any thread; returns at once.
     */
    CompletionStage<Void> defragment();

    /** Present sizes, cheap enough for once a second. Any thread. */
    StorageStats stats();

    /**
     * Estimated heap of the rows, in bytes, for a storage that keeps them there; bounded caches do not count. The member rejects writes
     * before they exhaust the heap. Any thread, also after {@link #close}; called for every write, so it must only read a counter.
     */
    default long heapBytes() {
        return 0;
    }

    /** Constant while open. Any thread. */
    StorageLimits limits();

    /** Flushes nothing; gives back files and threads. Thread: the writer, or another one after a halt; may be repeated. */
    @Override
    void close();
}

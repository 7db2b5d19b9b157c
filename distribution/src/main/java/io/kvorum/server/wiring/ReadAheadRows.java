package io.kvorum.server.wiring;

import com.google.common.base.Throwables;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.SortedRows;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the next batch of rows on a second thread, while the caller stores the previous one. */
@NullMarked
final class ReadAheadRows implements SortedRows, AutoCloseable {
    private static final int BATCH_BYTES = 1 << 20;
    /** The heap of a row, without its key and value. */
    private static final int ROW_BYTES = 128;

    private final SortedRows source;
    private final ExecutorService reader =
            Executors.newSingleThreadExecutor(task -> new Thread(task, "kvorum-read-ahead"));
    private CompletableFuture<Batch> ahead;
    private Batch batch = new Batch(Collections.emptyIterator(), false);
    private @Nullable Row row;

    private record Row(Keyspace keyspace, Bytes key, Bytes value) {}

    private record Batch(Iterator<Row> rows, boolean isLast) {}

    ReadAheadRows(SortedRows source) {
        this.source = source;
        this.ahead = CompletableFuture.supplyAsync(this::read, reader);
    }

    private Batch read() {
        List<Row> rows = new ArrayList<>();
        long bytes = 0;
        while (bytes < BATCH_BYTES && source.next()) {
            Row next = new Row(source.keyspace(), source.key(), source.value());
            rows.add(next);
            bytes += (long) ROW_BYTES + next.key().length() + next.value().length();
        }
        return new Batch(rows.iterator(), bytes < BATCH_BYTES);
    }

    @Override
    public boolean next() {
        if (!batch.rows().hasNext() && !batch.isLast()) {
            try {
                batch = ahead.join();
            } catch (CompletionException failure) {
                Throwables.throwIfUnchecked(Objects.requireNonNull(failure.getCause()));
                throw failure;
            }
            if (!batch.isLast()) {
                ahead = CompletableFuture.supplyAsync(this::read, reader);
            }
        }
        row = batch.rows().hasNext() ? batch.rows().next() : null;
        return row != null;
    }

    @Override
    public Keyspace keyspace() {
        return Objects.requireNonNull(row).keyspace();
    }

    @Override
    public Bytes key() {
        return Objects.requireNonNull(row).key();
    }

    @Override
    public Bytes value() {
        return Objects.requireNonNull(row).value();
    }

    /** Returns when the source is no longer being read. */
    @Override
    public void close() {
        reader.shutdown();
        ahead.exceptionally(unwanted -> batch).join();
    }
}

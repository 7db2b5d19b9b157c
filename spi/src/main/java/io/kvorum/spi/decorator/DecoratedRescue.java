package io.kvorum.spi.decorator;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowVisitor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageLimits;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.spi.storage.WriteBatch;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the rescued rows of a damaged storage through its decorators, which get them as a read-only backend. Not thread-safe. */
final class DecoratedRescue implements RescuedStorage {
    private final UnaryOperator<StorageBackend> decorate;
    private @Nullable RescuedStorage rescued;
    private @Nullable StorageBackend decorators;
    private @Nullable StorageSnapshot decoded;

    /** A row from outside the storage's index. The backend serves it while the decorators decode it. */
    private @Nullable LooseRow loose;

    private record LooseRow(Keyspace keyspace, Bytes key, Bytes stored) {}

    private DecoratedRescue(UnaryOperator<StorageBackend> decorate) {
        this.decorate = decorate;
    }

    static Optional<RescuedStorage> open(
            Function<RowFormats, Optional<RescuedStorage>> rescue,
            UnaryOperator<StorageBackend> decorate,
            RowFormats formats) {
        DecoratedRescue rows = new DecoratedRescue(decorate);
        try {
            rows.rescued = rescue.apply((keyspace, key, stored) -> rows.decode(new LooseRow(keyspace, key, stored))
                            .filter(value -> formats.matches(keyspace, key, value))
                            .isPresent())
                    .orElse(null);
            return rows.rescued == null ? Optional.empty() : Optional.of(rows);
        } finally {
            if (rows.rescued == null) {
                rows.close();
            }
        }
    }

    /** Creates the decorators as late as possible, because they may read rows when they are created. */
    private StorageSnapshot decoded() {
        if (decoded == null) {
            decorators = decorate.apply(new Backend());
            decoded = decorators.snapshot();
        }
        return decoded;
    }

    /** Empty if the row is damaged, or belongs to another keyspace. */
    private Optional<Bytes> decode(LooseRow row) {
        loose = row;
        try {
            return Optional.ofNullable(get(row.keyspace(), row.key()));
        } catch (ComponentException | NewerDataException missingKey) {
            throw missingKey;
        } catch (RuntimeException rejected) {
            // The keyspace may be a wrong guess, which a decorator that is no codec can report in any way.
            return Optional.empty();
        } finally {
            loose = null;
        }
    }

    private RescuedStorage stored() {
        if (rescued == null) {
            throw new StorageCorruptionException("the rows are still being identified", null);
        }
        return rescued;
    }

    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        return decoded().get(keyspace, key);
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        return decoded().scan(keyspace, range, descending, limit);
    }

    @Override
    public Optional<Bytes> nextReadableKey(Keyspace keyspace, Bytes after) {
        Optional<Bytes> key = stored().nextReadableKey(keyspace, after);
        while (key.isPresent()) {
            try {
                get(keyspace, key.get());
                break;
            } catch (StorageException damaged) {
                key = stored().nextReadableKey(keyspace, key.get());
            }
        }
        return key;
    }

    @Override
    public void visitCopies(Keyspace keyspace, RowVisitor visitor) {
        stored().visitCopies(
                        keyspace,
                        (key, stored) -> decode(new LooseRow(keyspace, key, stored))
                                .ifPresent(value -> visitor.row(key, value)));
    }

    @Override
    public long approximateBytes() {
        return stored().approximateBytes();
    }

    @Override
    public void close() {
        Optional.ofNullable(decoded).ifPresent(StorageSnapshot::close);
        Optional.ofNullable(decorators).ifPresent(StorageBackend::close);
        Optional.ofNullable(rescued).ifPresent(RescuedStorage::close);
    }

    /** Its own snapshot, because the rows never change: writes are discarded, as in a view. */
    private final class Backend implements StorageBackend, StorageSnapshot {
        @Override
        public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
            return loose != null
                            && loose.keyspace().equals(keyspace)
                            && loose.key().equals(key)
                    ? loose.stored()
                    : stored().get(keyspace, key);
        }

        @Override
        public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
            return stored().scan(keyspace, range, descending, limit);
        }

        @Override
        public StorageSnapshot snapshot() {
            return this;
        }

        @Override
        public long approximateBytes() {
            return rescued == null ? 0 : rescued.approximateBytes();
        }

        @Override
        public StorageStats stats() {
            return new StorageStats(approximateBytes(), approximateBytes(), 0);
        }

        @Override
        public StorageLimits limits() {
            return new StorageLimits(Integer.MAX_VALUE, true);
        }

        @Override
        public void apply(WriteBatch batch) {}

        @Override
        public CompletionStage<Void> flush() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public LoadedRows load(SortedRows rows) {
            throw readOnly();
        }

        @Override
        public CompletionStage<Void> defragment() {
            throw readOnly();
        }

        private static RuntimeException readOnly() {
            return new UnsupportedOperationException("a decorator cannot write to a damaged storage");
        }

        @Override
        public void close() {}
    }
}

package io.kvorum.state.schema;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.Keyspace.KeyShape;
import io.kvorum.spi.storage.Keyspace.SizeClass;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StoredRows;
import io.kvorum.spi.storage.WriteBatch;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Wraps any backend, and stores a mark with the data version of its newest kind of row. A release that does not know that version refuses
 * the storage. Otherwise it would silently ignore the keyspace of such rows: ignoring users, for example, would disable authentication.
 *
 * <p>The mark is written together with the first such row, so it describes the data, not which releases have run: an upgrade that has
 * written nothing new can be rolled back. The mark is local to the member, and is not part of any snapshot or hash.
 */
public final class MarkedStorage extends StorageDecorator {
    /** The keyspace of the mark, which every release opens. */
    public static final Keyspace KEYSPACE = new Keyspace("held", KeyShape.upTo(16), SizeClass.SMALL);

    private static final Bytes MARK = Bytes.utf8("dataVersion");

    /** The highest data version in a storage that was written before marks existed. */
    private static final int UNMARKED = 2;

    private final List<RowKind> kinds;
    private Newest held;

    /**
     * Checks the mark.
     *
     * @param kinds all kinds of rows that this release knows
     * @throws NewerDataException if the storage has rows of a newer kind
     */
    public MarkedStorage(StorageBackend backend, List<RowKind> kinds) {
        super(backend);
        this.kinds = List.copyOf(kinds);
        Bytes mark = backend.get(KEYSPACE, MARK);
        int version = 0;
        if (mark != null) {
            version = mark.toByteBuffer().getInt();
        } else if (backend.get(EngineRows.FACTS, EngineRows.APPLIED) != null) {
            version = UNMARKED;
        }
        int known = kinds.stream().mapToInt(RowKind::dataVersion).max().orElse(0);
        if (version > Math.max(known, UNMARKED)) {
            throw new NewerDataException("the storage contains rows of data version " + version);
        }
        this.held = new Newest(version, mark != null);
    }

    @Override
    public void apply(WriteBatch batch) {
        for (int i = 0, size = batch.size(); i < size; i++) {
            if (batch.value(i) != null) {
                held.add(batch.keyspace(i), batch.key(i));
            }
        }
        if (!held.marked) {
            batch.put(KEYSPACE, MARK, held.mark());
            held.marked = true;
        }
        backend.apply(batch);
    }

    @Override
    public LoadedRows load(SortedRows rows) {
        Newest newest = new Newest(0, false);
        return marking(backend.load(new RowsAndMark(rows, newest)), newest);
    }

    @Override
    public Optional<StorageImages> images() {
        return backend.images().map(images -> new ImagesDecorator(images) {
            @Override
            public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
                Newest newest = new Newest(0, true);
                return marking(images.load(image, rows -> replaceMark(rows, reader, newest)), newest);
            }
        });
    }

    /**
     * Hides the sender's mark from the reader, and returns a batch that replaces it with a mark computed from the
     * image's rows.
     */
    private WriteBatch replaceMark(SortedRows rows, Function<SortedRows, WriteBatch> reader, Newest newest) {
        List<Bytes> local = new ArrayList<>();
        Predicate<SortedRows> isReplicated = row -> {
            if (row.keyspace().equals(KEYSPACE)) {
                local.add(row.key());
                return false;
            }
            newest.add(row.keyspace(), row.key());
            return true;
        };
        WriteBatch batch;
        if (rows instanceof StoredRows stored) {
            try (StoredRows marks = new StoredRows(stored.source(), List.of(KEYSPACE));
                    StoredRows others = stored.without(KEYSPACE)) {
                while (marks.next()) {
                    local.add(marks.key());
                }
                kinds.forEach(kind -> newest.addFirst(kind, stored.source()));
                batch = reader.apply(others);
            }
        } else {
            batch = reader.apply(new FilteredRows(rows, isReplicated));
        }
        local.forEach(key -> batch.delete(KEYSPACE, key));
        newest.marked = true;
        return batch.put(KEYSPACE, MARK, newest.mark());
    }

    private LoadedRows marking(LoadedRows loaded, Newest newest) {
        return new LoadedRows() {
            @Override
            public void install() {
                loaded.install();
                held = newest;
            }

            @Override
            public void close() {
                loaded.close();
            }
        };
    }

    @Override
    public void replaceAll(SortedRows rows) {
        Newest newest = new Newest(0, false);
        backend.replaceAll(new RowsAndMark(rows, newest));
        held = newest;
    }

    /** Tracks the highest data version among rows. One thread. */
    private final class Newest {
        private int version;
        private boolean marked;
        private List<RowKind> newer;

        /** A recent keyspace that has no newer kinds, cached because consecutive rows usually share their keyspace. */
        private Keyspace old;

        Newest(int version, boolean marked) {
            this.marked = marked;
            raise(version);
        }

        private void raise(int newVersion) {
            version = newVersion;
            newer = kinds.stream()
                    .filter(kind -> kind.dataVersion() > newVersion)
                    .toList();
        }

        @SuppressWarnings("ReferenceEquality") // a fast path: an equal instance is only checked again
        void add(Keyspace keyspace, Bytes key) {
            if (keyspace == old || newer.isEmpty()) {
                return;
            }
            boolean isOld = true;
            int newest = version;
            for (RowKind kind : newer) {
                if (kind.keyspace().equals(keyspace)) {
                    isOld = false;
                    newest = kind.hasKey(key) ? Math.max(newest, kind.dataVersion()) : newest;
                }
            }
            if (isOld) {
                old = keyspace;
            }
            if (newest > version) {
                raise(newest);
                marked = false;
            }
        }

        /** Adds the first row of a kind, if there is one. */
        void addFirst(RowKind kind, RowSource source) {
            try (RowCursor first = source.scan(kind.keyspace(), new KeyRange(kind.prefix(), null), false, 1)) {
                if (first.next()) {
                    add(kind.keyspace(), first.key());
                }
            }
        }

        Bytes mark() {
            return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(version).array());
        }
    }

    /** The given rows, followed by the mark for a storage that holds them. */
    private static final class RowsAndMark implements SortedRows {
        private final SortedRows rows;
        private final Newest newest;

        RowsAndMark(SortedRows rows, Newest newest) {
            this.rows = rows;
            this.newest = newest;
        }

        @Override
        public boolean next() {
            if (newest.marked) {
                return false;
            }
            if (rows.next()) {
                newest.add(rows.keyspace(), rows.key());
            } else {
                newest.marked = true;
            }
            return true;
        }

        @Override
        public Keyspace keyspace() {
            return newest.marked ? KEYSPACE : rows.keyspace();
        }

        @Override
        public Bytes key() {
            return newest.marked ? MARK : rows.key();
        }

        @Override
        public Bytes value() {
            return newest.marked ? newest.mark() : rows.value();
        }
    }
}

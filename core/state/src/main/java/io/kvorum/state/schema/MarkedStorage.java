package io.kvorum.state.schema;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.Keyspace.KeyShape;
import io.kvorum.spi.storage.Keyspace.SizeClass;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.WriteBatch;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Any backend, with a mark that says which is the newest kind of row in it. A release that does not know that kind refuses the storage,
 * where it would else not even open the keyspace of such rows: users, for instance, whose absence lets everybody in.
 *
 * <p>The mark is written together with the first such row. So it tells what the storage holds, not which releases have run: one
 * that was tried and has written nothing new can be taken back. It belongs to the member alone, and is in no snapshot or hash.
 */
public final class MarkedStorage extends StorageDecorator {
    /** Where the mark is: every release opens it. */
    public static final Keyspace KEYSPACE = new Keyspace("held", KeyShape.upTo(16), SizeClass.SMALL);

    private static final Bytes MARK = Bytes.utf8("dataVersion");

    /** What a storage may hold that was written before there were marks. */
    private static final int UNMARKED = 2;

    private final List<RowKind> kinds;
    private Newest held;

    /**
     * Looks at the mark.
     *
     * @param kinds all that this release knows
     * @throws NewerDataException if there are rows of others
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

    /** Hides the sender's own rows from the reader, and returns a batch that replaces them with the mark for the other rows. */
    private static WriteBatch replaceMark(SortedRows rows, Function<SortedRows, WriteBatch> reader, Newest newest) {
        List<Bytes> local = new ArrayList<>();
        WriteBatch batch = reader.apply(new FilteredRows(rows, row -> {
            if (row.keyspace().equals(KEYSPACE)) {
                local.add(row.key());
                return false;
            }
            newest.add(row.keyspace(), row.key());
            return true;
        }));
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

    /** The newest kind among rows. One thread. */
    private final class Newest {
        private int version;
        private boolean marked;
        private List<RowKind> newer;

        /** The keyspace of the last row, if none of its kinds is newer: most rows are neighbours. */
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

        @SuppressWarnings("ReferenceEquality") // quick, and right: another instance is only looked at again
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

        Bytes mark() {
            return Bytes.wrap(ByteBuffer.allocate(Integer.BYTES).putInt(version).array());
        }
    }

    /** Rows, and behind them the mark for a storage that holds these. */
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

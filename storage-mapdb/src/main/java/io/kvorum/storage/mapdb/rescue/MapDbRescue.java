package io.kvorum.storage.mapdb.rescue;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowVisitor;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.storage.mapdb.page.JournaledVolume;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.storage.mapdb.value.ValueRescue;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a damaged store from the leaves of its trees. */
public final class MapDbRescue implements RescuedStorage {
    private final PageStore pages;
    private final ValueRescue values;
    private final Records records;
    private final Leaves leaves;
    private boolean closed;

    /** Reads all nodes. {@link #close} closes {@code pages} and {@code values}. */
    public MapDbRescue(PageStore pages, ValueRescue values, List<Keyspace> keyspaces, RowFormats formats)
            throws IOException {
        this.pages = pages;
        this.values = values;
        this.records = new Records(new JournaledVolume(pages));
        this.leaves = new Leaves(records, keyspaces, values.hasDirectory(), (keyspace, key, stored) -> {
            Bytes value = values.value(keyspace, key, stored);
            return formats.matches(keyspace, key, value == null ? stored : value);
        });
    }

    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        for (int id = startOf(keyspace, key); id != 0; ) {
            Node leaf = leaf(keyspace, id);
            Bytes upperBound = leaf.upperBound();
            if (upperBound == null || key.compareTo(upperBound) <= 0) {
                return leaf.rows().stream()
                        .filter(row -> row.key().equals(key))
                        .findFirst()
                        .map(row -> require(valueOf(keyspace, row), keyspace))
                        .orElse(null);
            }
            id = leaf.next();
        }
        return null;
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        if (descending) {
            throw new UnsupportedOperationException("a damaged store supports only ascending scans");
        }
        return new RowCursor() {
            private final Deque<Node.Row> rows = new ArrayDeque<>();
            private int nextLeaf = startOf(keyspace, range.from());
            private int left = limit;
            private Bytes key = Bytes.EMPTY;
            private Bytes value = Bytes.EMPTY;

            @Override
            public boolean next() {
                while (left > 0 && rows.isEmpty() && nextLeaf != 0) {
                    Node leaf = leaf(keyspace, nextLeaf);
                    leaf.rows().stream()
                            .filter(row -> row.key().compareTo(range.from()) >= 0)
                            .forEach(rows::add);
                    nextLeaf = leaf.next();
                }
                Node.Row row = rows.poll();
                Bytes to = range.to();
                if (left <= 0 || row == null || (to != null && row.key().compareTo(to) >= 0)) {
                    return false;
                }
                left--;
                key = row.key();
                value = require(valueOf(keyspace, row), keyspace);
                return true;
            }

            @Override
            public Bytes key() {
                return key;
            }

            @Override
            public Bytes value() {
                return value;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Optional<Bytes> nextReadableKey(Keyspace keyspace, Bytes after) {
        NavigableMap<Bytes, Integer> tree = leaves.of(keyspace);
        for (int id : tree.tailMap(Objects.requireNonNullElse(tree.floorKey(after), Bytes.EMPTY))
                .values()) {
            for (Node.Row row : leaf(keyspace, id).rows()) {
                if (row.key().compareTo(after) > 0 && valueOf(keyspace, row) != null) {
                    return Optional.of(row.key());
                }
            }
        }
        return Optional.empty();
    }

    /** The leaf at which a search starts, or 0 if there are no rows. If the key's own leaf is lost, this one links to a lost leaf. */
    private int startOf(Keyspace keyspace, Bytes key) {
        NavigableMap<Bytes, Integer> tree = leaves.of(keyspace);
        Map.Entry<Bytes, Integer> start = key.isEmpty() ? tree.floorEntry(key) : tree.lowerEntry(key);
        if (start == null && leaves.isComplete(keyspace)) {
            return tree.isEmpty() ? 0 : tree.firstEntry().getValue();
        }
        return require(start, keyspace).getValue();
    }

    private Node leaf(Keyspace keyspace, int id) {
        return require(Node.parse(records.read(id), keyspace), keyspace);
    }

    /** Returns null if the value is lost. */
    private @Nullable Bytes valueOf(Keyspace keyspace, Node.Row row) {
        if (row.valueId() == 0) {
            return values.value(keyspace, row.key(), row.value());
        }
        byte[] stored = records.read(row.valueId());
        return stored == null ? null : values.value(keyspace, row.key(), Bytes.wrap(stored));
    }

    private static <T> T require(@Nullable T found, Keyspace keyspace) {
        if (found == null) {
            throw new StorageCorruptionException("rows of keyspace " + keyspace.name() + " are unreadable", null);
        }
        return found;
    }

    @Override
    public void visitCopies(Keyspace keyspace, RowVisitor visitor) {
        values.visit(keyspace, visitor);
    }

    @Override
    public long approximateBytes() {
        return pages.dataLength();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        values.close();
        try {
            pages.close();
        } catch (IOException failed) {
            throw new StorageException("closing failed: " + failed, failed);
        }
    }
}

package io.kvorum.storage.mapdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.storage.mapdb.allocation.TreeWaste;
import io.kvorum.storage.mapdb.page.Pin;
import io.kvorum.storage.mapdb.page.PinnedVolume;
import io.kvorum.storage.mapdb.tree.Damage;
import io.kvorum.storage.mapdb.tree.Tree;
import io.kvorum.storage.mapdb.value.ValueReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mapdb.BTreeMap;
import org.mapdb.DB;
import org.mapdb.DBMaker;
import org.mapdb.StoreDirect;

/** A pinned state as rows. The first reader opens it, so that taking it costs the writer nothing. */
final class MapDbSnapshot implements StorageSnapshot {
    private final Pin pin;
    private final ValueReader values;
    private final List<Keyspace> keyspaces;
    private final long approximateBytes;

    /** Guarded by this, as are the trees; null before the first reader. */
    private DB database;

    private final Map<Keyspace, Tree> trees = new HashMap<>();

    private volatile Runnable rowCheck = () -> {};

    MapDbSnapshot(Pin pin, ValueReader values, List<Keyspace> keyspaces, long approximateBytes) {
        this.pin = pin;
        this.values = values;
        this.keyspaces = keyspaces;
        this.approximateBytes = approximateBytes;
    }

    @Override
    public Bytes get(Keyspace keyspace, Bytes key) {
        pin.requireWhole();
        try {
            Bytes value = tree(keyspace).get(key);
            pin.requireWhole();
            value = values.value(key, value);
            return value;
        } catch (IllegalArgumentException notDeclared) {
            throw notDeclared;
        } catch (RuntimeException | Error failed) {
            pin.requireWhole();
            throw Damage.of("snapshot row " + key + " of keyspace " + keyspace.name(), failed);
        }
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        return scan(keyspace, range, descending, limit, () -> {});
    }

    /** The same; {@code end} is called once when the cursor is closed. */
    RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit, Runnable end) {
        return values.values(scanStored(keyspace, range, descending, limit, end));
    }

    /** The same, with references in place of the values that are in value files. */
    RowCursor scanStored(Keyspace keyspace, KeyRange range, boolean descending, int limit, Runnable end) {
        pin.requireWhole();
        try {
            return tree(keyspace).scan(range, descending, limit, this::checkRow, end);
        } catch (IllegalArgumentException notDeclared) {
            throw notDeclared;
        } catch (RuntimeException | Error failed) {
            pin.requireWhole();
            throw Damage.of("the snapshot's rows from " + range.from() + " of keyspace " + keyspace.name(), failed);
        }
    }

    /** Sets a check that runs after each row of a scan, and throws to stop it. */
    void checkEachRow(Runnable check) {
        rowCheck = check;
    }

    private void checkRow() {
        pin.requireWhole();
        rowCheck.run();
    }

    /** {@code check} throws to stop the count. */
    TreeWaste countWaste(Runnable check) {
        List<BTreeMap<?, ?>> maps = new ArrayList<>();
        keyspaces.forEach(keyspace -> maps.add(tree(keyspace).map()));
        TreeWaste waste = TreeWaste.count((StoreDirect) database().getStore(), new PinnedVolume(pin), maps, check);
        pin.requireWhole();
        return waste;
    }

    Pin pin() {
        return pin;
    }

    /** Resolves the references of {@link #scanStored}. */
    ValueReader values() {
        return values;
    }

    /** Each is opened when it is asked for, so that a damaged one does not keep anybody from the others. */
    private synchronized Tree tree(Keyspace keyspace) {
        Tree opened = trees.get(keyspace);
        if (opened == null) {
            if (!keyspaces.contains(keyspace)) {
                throw new IllegalArgumentException("keyspace " + keyspace.name() + " was not declared");
            }
            opened = Tree.open(database(), keyspace);
            trees.put(keyspace, opened);
        }
        return opened;
    }

    private synchronized DB database() {
        if (database == null) {
            database = DBMaker.volumeDB(new PinnedVolume(pin), true).readOnly().make();
        }
        return database;
    }

    @Override
    public long approximateBytes() {
        return approximateBytes;
    }

    @Override
    public void close() {
        pin.close();
        values.close();
    }
}

package io.kvorum.utl.salvage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageSnapshot;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * All readable rows of a damaged storage. It reads from a storage snapshot, because a storage rejects all requests once it has detected
 * damage, whereas an existing snapshot remains readable. Not thread-safe.
 */
final class RescuedRows implements SortedRows, AutoCloseable {
    private final StorageSnapshot rows;
    private final Iterator<Keyspace> rest;
    private final Consumer<Hole> holes;
    private @Nullable Keyspace keyspace;
    private @Nullable RowCursor cursor;
    private Bytes last = Bytes.EMPTY;
    private Bytes value = Bytes.EMPTY;

    /** @param holes receives the unreadable ranges */
    RescuedRows(StorageSnapshot rows, List<Keyspace> keyspaces, Consumer<Hole> holes) {
        this.rows = rows;
        this.rest = keyspaces.iterator();
        this.holes = holes;
    }

    @Override
    public boolean next() {
        while (true) {
            if (keyspace == null) {
                if (!rest.hasNext()) {
                    return false;
                }
                keyspace = rest.next();
                last = Bytes.EMPTY;
                if (!trySeek(Bytes.EMPTY)) {
                    skip();
                } else if (cursor != null) {
                    return true;
                }
            } else if (tryAdvance()) {
                if (cursor != null) {
                    return true;
                }
            } else {
                skip();
            }
            if (cursor != null) {
                return true;
            }
            keyspace = null;
        }
    }

    /** Advances the cursor, and sets it to null if there are no more rows. Returns false if the next row is damaged. */
    private boolean tryAdvance() {
        try {
            if (cursor != null && cursor.next()) {
                take(cursor);
            } else {
                close();
            }
            return true;
        } catch (StorageException damaged) {
            close();
            return false;
        }
    }

    private boolean trySeek(Bytes from) {
        close();
        try {
            cursor = rows.scan(keyspace(), new KeyRange(from, null), false, Integer.MAX_VALUE);
        } catch (StorageException damaged) {
            return false;
        }
        return tryAdvance();
    }

    private void take(RowCursor row) {
        last = row.key();
        value = row.value();
    }

    /**
     * Finds the next readable row: step by step at first, then with doubling steps. Doubling may skip readable rows, so it then searches
     * backwards from the row that it found.
     */
    private void skip() {
        Bytes before = last;
        if (rows instanceof RescuedStorage rescued) {
            resume(before, rescued.nextReadableKey(keyspace(), before).orElse(null));
            return;
        }
        KeySteps steps = new KeySteps(keyspace(), before);
        long bad = 0;
        long good = 0;
        while (good == 0) {
            if (bad == steps.count()) {
                resume(before, null);
                return;
            }
            long step = bad < 0 || bad * 2 < 0 || Long.compareUnsigned(bad * 2, steps.count()) > 0
                    ? steps.count()
                    : bad * 2;
            step = Long.compareUnsigned(bad, steps.single()) < 0 ? Math.min(bad + 1, steps.single()) : step;
            if (trySeek(steps.after(step))) {
                good = step;
            } else {
                bad = step;
            }
        }
        good = Long.compareUnsigned(good, steps.single()) <= 0 ? good : firstReadable(steps, bad, good);
        resume(before, steps.after(good));
    }

    /** Reports a hole, and continues at {@code from} unless that is null. */
    private void resume(Bytes before, @Nullable Bytes from) {
        close();
        if (from != null && !trySeek(from)) {
            throw new StorageException(
                    "rows of keyspace " + keyspace().name() + " are only intermittently readable; check the disk",
                    null);
        }
        holes.accept(new Hole(keyspace(), before.isEmpty() ? null : before, cursor == null ? null : last));
    }

    private long firstReadable(KeySteps steps, long farthestBad, long anyGood) {
        long bad = farthestBad;
        long good = anyGood;
        while (Long.compareUnsigned(good - bad, 1) > 0) {
            long middle = bad + (good - bad >>> 1);
            if (trySeek(steps.after(middle))) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        long first = good;
        for (long step = good - 1; first - step <= steps.single() && step != steps.single(); step--) {
            first = trySeek(steps.after(step)) ? step : first;
        }
        return first;
    }

    @Override
    public Keyspace keyspace() {
        if (keyspace == null) {
            throw new IllegalStateException("there is no row");
        }
        return keyspace;
    }

    @Override
    public Bytes key() {
        return last;
    }

    @Override
    public Bytes value() {
        return value;
    }

    @Override
    public void close() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
    }
}

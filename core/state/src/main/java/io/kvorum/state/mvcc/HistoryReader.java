package io.kvorum.state.mvcc;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.state.mvcc.key.ChangeRun;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.KeySpan;
import io.kvorum.state.mvcc.key.RevisionChanges;
import io.kvorum.state.mvcc.row.PendingRows;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.mvcc.row.RowMeter;
import io.kvorum.state.mvcc.row.RowReader;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads what was changed when, out of the storage. Any thread. */
final class HistoryReader {
    /** A read ends after the revision that makes it so long. */
    private static final long READ_BYTES_MAX = 4L << 20;

    /** The same for a part of one revision. */
    private static final long RUN_BYTES_MAX = 512 << 10;

    private final MvccStore store;
    private final StorageBackend backend;

    HistoryReader(MvccStore store, StorageBackend backend) {
        this.store = store;
        this.backend = backend;
    }

    List<RevisionChanges> changesSince(long fromRevision, int revisionsMax, int changesMax) {
        return uncompacted(fromRevision, () -> read(fromRevision, revisionsMax, changesMax));
    }

    ChangeRun run(long revision, int fromSub) {
        return uncompacted(revision, () -> readRun(revision, fromSub));
    }

    /** Like {@link #run}, but also returns compacted rows that are still in the storage. */
    ChangeRun storedRun(long revision, int fromSub) {
        return uncompacted(Long.MAX_VALUE, () -> readRun(revision, fromSub));
    }

    RevisionChanges large(long revision, int count, Optional<KeySpan> span) {
        return new RevisionChanges(revision, new StoredChanges(this, revision, count), true, span);
    }

    /** Reads again if a snapshot replaces the rows meanwhile. */
    private <T> T uncompacted(long revision, Supplier<T> read) {
        while (true) {
            long since = store.epoch().await();
            try {
                store.requireReadable(revision, since);
                return store.readable(revision, since, read);
            } catch (KvorumException failure) {
                if (store.epoch().holds(since)) {
                    throw failure;
                }
            }
        }
    }

    private List<RevisionChanges> read(long fromRevision, int revisionsMax, int changesMax) {
        long published = store.publishedRevision();
        List<RevisionChanges> revisions = new ArrayList<>();
        List<Change> changes = new ArrayList<>();
        int changeCount = 0;
        long bytes = 0;
        long open = 0;
        long openBytes = 0;
        KeyRange range =
                new KeyRange(RevisionBytes.of(Math.max(fromRevision, 0), 0), RevisionBytes.of(published + 1, 0));
        try (RowCursor cursor = backend.scan(EngineRows.KEYS, range, false, Integer.MAX_VALUE)) {
            while (cursor.next()) {
                Bytes key = cursor.key();
                long main = RevisionBytes.main(key);
                if (main != open && !changes.isEmpty()) {
                    revisions.add(new RevisionChanges(open, List.copyOf(changes)));
                    changes.clear();
                    openBytes = 0;
                    if (revisions.size() >= revisionsMax || changeCount >= changesMax || bytes >= READ_BYTES_MAX) {
                        break;
                    }
                }
                if (openBytes > RevisionChanges.BYTES_MAX) {
                    revisions.add(large(main, StoredChanges.UNCOUNTED, Optional.empty()));
                    return revisions;
                }
                open = main;
                openBytes += PendingRows.CHANGE_BYTES + cursor.value().length();
                changes.add(change(RowReader.view(cursor.value())));
                changeCount++;
                bytes += cursor.value().length();
            }
        }
        if (!changes.isEmpty()) {
            revisions.add(new RevisionChanges(open, List.copyOf(changes)));
        }
        return revisions;
    }

    private ChangeRun readRun(long revision, int fromSub) {
        List<Change> changes = new ArrayList<>();
        int first = fromSub;
        KeyRange range = new KeyRange(RevisionBytes.of(revision, fromSub), RevisionBytes.of(revision + 1, 0));
        try (RowCursor cursor = backend.scan(EngineRows.KEYS, range, false, Integer.MAX_VALUE)) {
            for (long bytes = 0; bytes < RUN_BYTES_MAX && cursor.next(); ) {
                int sub = RevisionBytes.sub(cursor.key());
                if (changes.isEmpty()) {
                    first = sub;
                } else if (sub != first + changes.size()) {
                    break;
                }
                changes.add(change(RowReader.view(cursor.value())));
                bytes += PendingRows.CHANGE_BYTES + cursor.value().length();
            }
        }
        return new ChangeRun(first, changes);
    }

    private static Change change(ByteString row) {
        ByteString key = Rows.key(row);
        return Rows.isTombstone(row) ? new Change(key, null, false) : new Change(key, row, Rows.version(row) == 1);
    }

    ByteString rowAt(ByteString key, long revision) {
        if (revision <= 0 || revision > store.publishedRevision()) {
            return null;
        }
        while (true) {
            long since = store.epoch().await();
            ReadView view = new PublishedView(store, store.publishedRevision(), since, RowMeter.NONE);
            try {
                Selection selection = view.select(KeyInterval.single(key), revision, false, 1);
                if (selection.size() == 0) {
                    return null;
                }
                return MvccStore.present(store.readable(
                        revision,
                        since,
                        () -> store.rowReader().rowOnce(selection.modRevision(0), selection.subRevision(0))));
            } catch (KvorumException failure) {
                if (view.isReplaced()) {
                    continue;
                }
                if (failure.is(ErrorCode.COMPACTED)) {
                    return null;
                }
                throw failure;
            }
        }
    }
}

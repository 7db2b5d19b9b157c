package io.kvorum.state.mvcc;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.mvcc.index.IndexCompactor;
import io.kvorum.state.mvcc.index.KeyIndex;
import io.kvorum.state.mvcc.row.ObsoleteRows;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.List;

/**
 * The removal of old revisions from index and storage, in steps (R102-R105). The index says what is to be removed, and
 * holds exactly the revisions that the storage holds; after a start from a checkpoint also those that an unfinished removal has
 * taken from the storage already. During a pass, the storage also holds the {@link ObsoleteRows}. Deleting those oldest first means that
 * a crash never leaves a put without the deletion that followed it. Apply lane, but where said otherwise.
 */
final class Compaction {
    private static final Bytes SCHEDULED = EngineRows.COMPACTION;
    private static final Bytes FINISHED = EngineRows.FINISHED_COMPACTION;
    private static final long NEVER = -1;

    /** Removing a revision from the index is this much cheaper than deleting its row. */
    private static final int INDEX_REMOVALS_PER_ROW = 16;

    /** A compaction whose hash has not been computed (R314). */
    record Point(long revision, long previous) {}

    private final KeyIndex index;
    private final List<Point> unhashed = new ArrayList<>();
    private long scheduled = NEVER;
    private boolean undrained;
    private volatile long finished = NEVER;

    /** The newest compaction revision for which something may have been removed. */
    private volatile long begun = NEVER;

    /** Which compaction revision the present pass over the index is for. */
    private long pass = NEVER;

    /** Where the pass goes on; null for the first key. */
    private byte[] position;

    private final ObsoleteRows obsolete = new ObsoleteRows();

    /** Published once per step, so that adding a row needs no volatile write. */
    private volatile long bufferedBytes;

    /** Whether the pass waits until the obsolete rows are deleted. */
    private boolean deleting;

    Compaction(KeyIndex index) {
        this.index = index;
    }

    /** Reads what was decided before; returns the compaction revision. */
    long restore(StorageBackend backend) {
        scheduled = scheduledIn(backend);
        finished = finishedIn(backend);
        begun = scheduled;
        pass = NEVER;
        position = null;
        obsolete.clear();
        bufferedBytes = 0;
        deleting = false;
        undrained = false;
        takeUnhashed(Long.MAX_VALUE);
        return scheduled;
    }

    static long scheduledIn(RowSource backend) {
        return stored(backend, SCHEDULED);
    }

    static long finishedIn(RowSource backend) {
        return stored(backend, FINISHED);
    }

    private static long stored(RowSource backend, Bytes name) {
        Bytes value = backend.get(EngineRows.FACTS, name);
        return value == null ? NEVER : RevisionBytes.number(value);
    }

    static void write(WriteBatch batch, long revision, long finished) {
        if (revision != NEVER) {
            batch.put(EngineRows.FACTS, SCHEDULED, RevisionBytes.ofNumber(revision));
        }
        if (finished != NEVER) {
            batch.put(EngineRows.FACTS, FINISHED, RevisionBytes.ofNumber(finished));
        }
    }

    void schedule(long revision, long previous) {
        scheduled = revision;
        undrained = true;
        synchronized (unhashed) {
            unhashed.add(new Point(revision, previous));
        }
    }

    void drainInto(WriteBatch batch) {
        if (undrained) {
            batch.put(EngineRows.FACTS, SCHEDULED, RevisionBytes.ofNumber(scheduled));
            undrained = false;
        }
    }

    boolean isPending() {
        return finished < scheduled;
    }

    /** Any thread. */
    long finished() {
        return finished;
    }

    /** Any thread. */
    long begun() {
        return begun;
    }

    /** Any thread. */
    long bufferedBytes() {
        return bufferedBytes;
    }

    /** Whether the hash of one that readers know is missing. */
    boolean hasUnhashed(long published) {
        synchronized (unhashed) {
            return !unhashed.isEmpty() && unhashed.get(0).revision() <= published;
        }
    }

    /**
     * Takes the compactions whose hash nobody has computed. Any thread.
     *
     * @param published compaction revision that readers know: rows of later ones may not be in the storage yet
     */
    List<Point> takeUnhashed(long published) {
        synchronized (unhashed) {
            List<Point> points = unhashed.stream()
                    .filter(point -> point.revision() <= published)
                    .toList();
            unhashed.removeAll(points);
            return points;
        }
    }

    /** The compaction revision that the next step removes for, if it has something to do. */
    long target(long published) {
        return pass == NEVER ? published : pass;
    }

    /** The same, but the target no longer moves with later compactions. */
    long choosePass(long published) {
        if (pass == NEVER && finished < published) {
            pass = published;
            position = null;
        }
        return target(published);
    }

    /**
     * Removes some revisions.
     *
     * @param published compaction revision that readers know
     * @return number of revisions removed
     */
    int step(WriteBatch batch, long published, int revisionsMax, long heapBytes) {
        if (finished >= published) {
            return 0;
        }
        begun = choosePass(published);
        if (!deleting) {
            int removalsMax = (int) Math.min(Integer.MAX_VALUE, (long) INDEX_REMOVALS_PER_ROW * revisionsMax);
            position = index.compact(position, new IndexCompactor(pass, removalsMax, obsolete::add));
            if (position != null && !obsolete.isFull(heapBytes)) {
                bufferedBytes = obsolete.bytes();
                return 0;
            }
        }
        int deleted = obsolete.take(revisionsMax, key -> batch.delete(EngineRows.KEYS, key));
        bufferedBytes = obsolete.bytes();
        deleting = !obsolete.isEmpty();
        if (!deleting && position == null) {
            batch.put(EngineRows.FACTS, FINISHED, RevisionBytes.ofNumber(pass));
            finished = pass;
            pass = NEVER;
        }
        return deleted;
    }
}

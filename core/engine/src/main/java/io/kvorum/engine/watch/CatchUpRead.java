package io.kvorum.engine.watch;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.watch.delivery.WatchLimits;
import io.kvorum.engine.watch.event.RevisionEncoder;
import io.kvorum.state.mvcc.History;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.state.mvcc.key.ChangeRun;
import io.kvorum.state.mvcc.key.KeySpan;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * One bounded walk through history for several groups at once: over at most {@value #WINDOW} revisions, until a group
 * has an answer full of events, or the bytes read reach their bound. To go on for the others would make that group wait, and read the same
 * rows again. Runs once, on the lane for catching up, or on the
 * watch lane when it is short.
 */
final class CatchUpRead {
    /** Revisions of one walk at most. */
    static final int WINDOW = 10_000;

    private static final int CHUNK_REVISIONS = 1_000;
    private static final int CHUNK_CHANGES_MIN = 16;

    /** The rest of a chunk is read in vain when an answer is full, so a chunk is a small part of an answer. */
    private static final int CHUNK_BYTES = 128 * 1024;

    private static final int CHUNK_CHANGES_MAX = 8_192;

    private final History history;
    private final Collection<CatchUpGroup> groups;
    private final WatchLimits limits;
    private long published;
    private long bytes;
    private long position;
    private long last;
    private boolean stopped;
    private boolean paused;
    private int chunkChanges = CHUNK_CHANGES_MIN;

    CatchUpRead(History history, Collection<CatchUpGroup> groups, WatchLimits limits) {
        this.history = history;
        this.groups = groups;
        this.limits = limits;
    }

    Collection<CatchUpGroup> groups() {
        return groups;
    }

    /**
     * The header revision of a group's answer: the store's when the walk began, which later answers never go below, or
     * the last one in the answer if that is newer (R181).
     */
    long headerRevision(CatchUpGroup group) {
        return Math.max(published, group.through());
    }

    /** Whether the group has all events that were published when the walk began. */
    boolean reachedEnd(CatchUpGroup group) {
        return group.through() >= published;
    }

    /** Runs the walk, or the rest that {@link #runShort} has left. */
    void run() {
        walk(true);
    }

    /** Stops before a large revision, and returns false if there is one. */
    boolean runShort() {
        return walk(false);
    }

    private boolean walk(boolean readsLarge) {
        if (!paused) {
            published = history.publishedRevision();
            position = start();
            last = Math.min(position + WINDOW - 1, published);
        }
        paused = false;
        while (position <= last && bytes < limits.catchUpBytesMax() && !stopped) {
            position = readChunk(position, last, readsLarge);
            if (paused) {
                return false;
            }
        }
        for (CatchUpGroup group : groups) {
            if (group.isOpen()) {
                group.close(position - 1);
            }
        }
        return true;
    }

    /** Drops the groups that history cannot serve, and finds the first revision of the others. */
    private long start() {
        long compaction = history.compactRevision();
        long first = Long.MAX_VALUE - WINDOW;
        for (CatchUpGroup group : groups) {
            if (group.next() < compaction) {
                group.fellBehind(compaction);
            } else {
                first = Math.min(first, group.next());
            }
        }
        return first;
    }

    /** Returns where to go on. */
    private long readChunk(long cursor, long end, boolean readsLarge) {
        long before = bytes;
        long next = cursor;
        try {
            int revisions = (int) Math.min(CHUNK_REVISIONS, end - cursor + 1);
            List<RevisionChanges> chunk = history.changesSince(cursor, revisions, chunkChanges);
            if (chunk.isEmpty()) {
                return end + 1;
            }
            for (int i = 0; i < chunk.size() && next <= end && !stopped; i++) {
                if (chunk.get(i).large() && !readsLarge) {
                    paused = true;
                    return next;
                }
                collect(chunk.get(i));
                next = chunk.get(i).revision() + 1;
            }
        } catch (KvorumException failure) {
            if (failure.code().orElse(null) != ErrorCode.COMPACTED) {
                throw failure;
            }
            return stopAt(next, end);
        }
        // The first chunk is small, because its rows may be large.
        long fitting = (long) chunkChanges * CHUNK_BYTES / Math.max(1, bytes - before);
        chunkChanges =
                (int) Math.max(CHUNK_CHANGES_MIN, Math.min(fitting, Math.min(4 * chunkChanges, CHUNK_CHANGES_MAX)));
        return next;
    }

    /** A compaction overtook the walk: what was read holds; who has read nothing falls behind now or in the next walk. */
    private long stopAt(long cursor, long end) {
        long compaction = history.compactRevision();
        for (CatchUpGroup group : groups) {
            if (group.isOpen()) {
                if (group.next() >= cursor && group.next() < compaction) {
                    group.fellBehind(compaction);
                } else {
                    group.close(cursor - 1);
                }
            }
        }
        return end + 1;
    }

    private void collect(RevisionChanges changes) {
        long revision = changes.revision();
        List<CatchUpGroup> wanting = new ArrayList<>(groups.size());
        for (CatchUpGroup group : groups) {
            if (group.isOpen() && group.next() <= revision) {
                wanting.add(group);
            }
        }
        if (changes.large()) {
            collectInParts(revision, wanting);
        } else {
            RevisionEncoder encoder = new RevisionEncoder(changes, history);
            wanting.forEach(group -> group.collect(encoder, limits.fragmentBytes(), Long.MAX_VALUE));
            bytes += encoder.previousBytes();
            for (Change change : changes.changes()) {
                ByteString row = change.row();
                bytes += change.key().size() + (row == null ? 0 : row.size());
            }
        }
        for (CatchUpGroup group : wanting) {
            group.endRevision(revision);
            stopped |= !group.isOpen();
        }
        stopped |= changes.large() || bytes >= limits.catchUpBytesMax();
    }

    /** One pass serves all groups that want little of a large revision. */
    private void collectInParts(long revision, List<CatchUpGroup> wanting) {
        for (int sub = 0; wanting.stream().anyMatch(CatchUpGroup::isOpen); ) {
            ChangeRun run = history.changesOf(revision, sub);
            if (run.changes().isEmpty()) {
                return;
            }
            RevisionEncoder part = new RevisionEncoder(new RevisionChanges(revision, run.changes()), history);
            Predicate<WatchInterval> affected = WatchInterval.overlapping(KeySpan.of(run.changes()));
            for (CatchUpGroup group : wanting) {
                if (affected.test(group.interval())) {
                    group.collect(part, limits.fragmentBytes(), RevisionChanges.BYTES_MAX / wanting.size());
                }
            }
            sub = run.end();
        }
    }
}

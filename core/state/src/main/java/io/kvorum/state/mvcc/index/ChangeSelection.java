package io.kvorum.state.mvcc.index;

import io.kvorum.state.mvcc.key.ChangeQuery;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;

/**
 * The revisions of the earliest changes that a query wants, found in the index without reading a row. Any thread, one at a time. It is
 * valid only if no compaction has begun to remove the query's first revision, which the caller checks afterwards.
 */
public final class ChangeSelection {
    private static final int SIZE_MAX = 4_096;

    private final ChangeQuery query;
    private final FoundRevision newest = new FoundRevision();
    private final ArrayDeque<RevisionChain> blocks = new ArrayDeque<>(2);

    /** A position is the distance from the query's first revision in the upper half of a long, and the sub-revision in the lower. */
    private long[] positions = new long[8];

    private int size;

    /** The first position that is not selected. It falls as earlier changes displace later ones. */
    private long end;

    private long stepsLeft;

    private ChangeSelection(ChangeQuery query, long stepsMax) {
        this.query = query;
        this.end = position(query.lastRevision() + 1, 0);
        this.stepsLeft = stepsMax;
    }

    /**
     * Searches the index, and returns empty if that takes more than {@code stepsMax} steps. A step is a leaf, a key in a leaf that has
     * changed, or an older revision of a key that has changed.
     */
    public static Optional<ChangeSelection> of(KeyIndex index, ChangeQuery query, long stepsMax) {
        ChangeSelection selection = new ChangeSelection(query, stepsMax);
        index.ascend(query.keys().from(), query.keys().to(), selection::visit);
        if (selection.stepsLeft < 0) {
            return Optional.empty();
        }
        selection.keepEarliest();
        return Optional.of(selection);
    }

    /** The number of changes; they are in the order of the history. */
    public int size() {
        return size;
    }

    public long revision(int index) {
        return revisionAt(positions[index]);
    }

    public int sub(int index) {
        return (int) positions[index];
    }

    /** The rest of the query, after these changes. If there is none, its first revision is after its last. */
    public ChangeQuery rest() {
        return query.from(revisionAt(end), (int) end);
    }

    private long revisionAt(long position) {
        return query.firstRevision() + (position >> Integer.SIZE);
    }

    private long position(long revision, int sub) {
        return Math.max(-1, Math.min(revision - query.firstRevision(), Integer.MAX_VALUE)) << Integer.SIZE | sub;
    }

    private boolean visit(IndexLeaf leaf, byte[] order, int from, int to) {
        stepsLeft--;
        if (leaf.changedSince(query.firstRevision())) {
            for (int i = from; i < to && --stepsLeft >= 0; i++) {
                visitKey(leaf, order[i]);
            }
        }
        return stepsLeft >= 0;
    }

    private void visitKey(IndexLeaf leaf, int slot) {
        RevisionChain chain = leaf.read(slot, newest);
        long oldestInSlot = position(newest.main, newest.sub);
        add(oldestInSlot, newest.version == 0);
        if (newest.version == 0 && newest.createRevision != DeletedPut.NONE) {
            oldestInSlot = position(DeletedPut.main(newest.createRevision), DeletedPut.sub(newest.createRevision));
            add(oldestInSlot, false);
        }
        if (chain != null && oldestInSlot > query.firstSub()) {
            visitChain(chain, oldestInSlot);
        }
    }

    /** The writer may since have moved the slot's revisions into the chain, so only those before {@code limit} count. */
    private void visitChain(RevisionChain chain, long limit) {
        for (RevisionChain block = chain; block != null && --stepsLeft >= 0; block = block.older()) {
            blocks.push(block);
            int first = block.first();
            if (first < block.end() && block.isSeen(first, query.firstRevision(), query.firstSub())) {
                break;
            }
        }
        for (RevisionChain block = blocks.poll(); block != null; block = blocks.poll()) {
            int first = block.firstUnseen(block.first(), query.firstRevision(), query.firstSub());
            for (int i = first; i < block.end(); i++) {
                long position = position(block.main(i), block.sub(i));
                if (position >= Math.min(limit, end) || --stepsLeft < 0) {
                    blocks.clear();
                    return;
                }
                add(position, block.deleted(i));
            }
        }
    }

    private void add(long position, boolean deletion) {
        if (position < query.firstSub() || position >= end || !query.accepts(deletion)) {
            return;
        }
        if (size == positions.length) {
            positions = Arrays.copyOf(positions, 2 * size);
        }
        positions[size++] = position;
        if (size == 2 * SIZE_MAX) {
            keepEarliest();
        }
    }

    private void keepEarliest() {
        Arrays.sort(positions, 0, size);
        if (size > SIZE_MAX) {
            size = SIZE_MAX;
            end = positions[size];
        }
    }
}

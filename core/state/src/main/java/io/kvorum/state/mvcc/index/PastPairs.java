package io.kvorum.state.mvcc.index;

import java.util.function.LongSupplier;

/**
 * Derives the create revision and the version of an older pair from the index, which stores them only for the newest pair of each key.
 * Each put increments the version, so they follow from counting the key's revisions: back from the newest pair or, if the key has been
 * deleted since, forward from its creation. That fails only for a deleted key whose creation may no longer be in the index.
 *
 * <p>Any thread. As with every read of the index, the caller checks afterwards that its revision has not been compacted.
 */
public final class PastPairs implements PairFields {
    private final LongSupplier compactRevision;

    /** Stored history may have gaps, for example after a salvage. Only the later revisions are certain to be complete. */
    private volatile long restoredRevision;

    public PastPairs(LongSupplier compactRevision) {
        this.compactRevision = compactRevision;
    }

    /** Records that the index was restored from the storage, up to this revision. */
    public void restoredAt(long revision) {
        restoredRevision = revision;
    }

    /** Whether this process has applied every change after a revision itself. */
    public boolean hasAppliedAllAfter(long revision) {
        return revision >= restoredRevision;
    }

    @Override
    public boolean complete(IndexLeaf leaf, int slot, FoundRevision found) {
        if (found.version != 0) {
            return true;
        }
        FoundRevision newest = new FoundRevision();
        RevisionChain chain = leaf.read(slot, newest);
        long version = newest.version == 0 ? 0 : newest.version - countBetween(chain, found, newest);
        if (version <= 0) {
            return countFromCreation(chain, found);
        }
        found.createRevision = newest.createRevision;
        found.version = version;
        return true;
    }

    /** Counts the entries from one revision, inclusive, to another, exclusive. The writer may have appended later ones. */
    private static long countBetween(RevisionChain chain, FoundRevision from, FoundRevision to) {
        long count = 0;
        for (RevisionChain block = chain; block != null; block = block.older()) {
            int first = block.first();
            int start = block.firstUnseen(first, from.main, from.sub);
            count += block.firstUnseen(start, to.main, to.sub) - start;
            if (start > first) {
                break;
            }
        }
        return count;
    }

    private boolean countFromCreation(RevisionChain chain, FoundRevision found) {
        long created = found.main;
        long version = 1;
        boolean reachedDeletion = false;
        for (RevisionChain block = chain; block != null && !reachedDeletion; block = block.older()) {
            int first = block.first();
            int i = block.firstUnseen(first, found.main, found.sub) - 1;
            for (; i >= first && !block.deleted(i); i--) {
                created = block.main(i);
                version++;
            }
            reachedDeletion = i >= first;
        }
        // Read last: a compaction is published before it drops entries, and keeps the last put at or below its
        // revision.
        if (created <= Math.max(restoredRevision, compactRevision.getAsLong())) {
            return false;
        }
        found.createRevision = created;
        found.version = version;
        return true;
    }
}

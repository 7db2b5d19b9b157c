package io.kvorum.state.mvcc.index;

import io.kvorum.state.mvcc.index.Criteria.Order;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Fills a selection with the pairs that match {@link Criteria}, in their order, in one pass over the index. One thread, and one use. */
public final class FilteredScan {
    /** Looking at each key of a leaf is charged as this many leaves, so that a read on an event loop gives up early enough. */
    private static final int LEAVES_PER_SEARCHED_LEAF = 8;

    /** The heap of a {@link Candidate}, with its places in the list and in the selection. */
    private static final long CANDIDATE_BYTES = 72;

    private static final int CANDIDATES_PER_METERING = 1_024;
    private static final Comparator<Candidate> BY_RANK = Comparator.comparingLong(Candidate::rank);

    private record Candidate(long rank, long main, int sub, IndexLeaf leaf, int slot) {}

    private final Criteria criteria;
    private final Selection selection;
    private final PairFields fields;
    private final TopItems<Candidate> best;
    private final FoundRevision found = new FoundRevision();
    private final boolean backwards;

    /** Further pairs are only counted. In key order, one match beyond the limit is enough to set {@code more}. */
    private final long matchesMax;

    /** A leaf without a change at or after this revision has no match, as no key is created after its last change. */
    private final long lowestModRevision;

    private long matches;
    private boolean incomplete;

    /**
     * Prepares a scan.
     *
     * @param selection empty, with a limit of at least 1
     * @param fields is only asked about pairs that have changed since the selection's revision
     */
    public FilteredScan(Criteria criteria, Selection selection, PairFields fields) {
        this.criteria = criteria;
        this.selection = selection;
        this.fields = fields;
        this.best = new TopItems<>(BY_RANK, selection.limit());
        boolean byKey = criteria.order() == Order.KEY;
        this.backwards = byKey && criteria.descending();
        this.matchesMax = byKey && selection.limit() < criteria.candidatesMax()
                ? selection.limit() + 1
                : criteria.candidatesMax();
        this.lowestModRevision = Math.max(
                criteria.modRevisions().lowest(), criteria.createRevisions().lowest());
    }

    /** Returns the selection, or null if it has too many leaves or the fields of a pair are unavailable. */
    public @Nullable Selection run(KeyIndex index, KeyInterval interval) {
        if (backwards) {
            index.descend(interval.from(), interval.to(), this::span);
        } else {
            index.ascend(interval.from(), interval.to(), this::span);
        }
        if (incomplete || selection.isAborted()) {
            return null;
        }
        for (Candidate candidate : best.sorted()) {
            selection.add(candidate.main, candidate.sub, candidate.leaf, candidate.slot);
        }
        selection.setMatches(matches);
        return selection;
    }

    private boolean span(IndexLeaf leaf, byte[] order, int from, int to) {
        boolean mayMatch = matches < matchesMax && leaf.changedSince(lowestModRevision);
        if (selection.countWhole(leaf, order, from, to, mayMatch)) {
            return selection.chargeLeaves(1);
        }
        if (!selection.chargeLeaves(LEAVES_PER_SEARCHED_LEAF)) {
            return false;
        }
        for (int i = from; i < to && !incomplete; i++) {
            int slot = order[backwards ? from + to - 1 - i : i];
            if (selection.countKey(leaf, slot, found) && matches < matchesMax) {
                consider(leaf, slot);
            }
        }
        return !incomplete;
    }

    private void consider(IndexLeaf leaf, int slot) {
        if (!criteria.modRevisions().contains(found.main) || found.main < lowestModRevision) {
            return;
        }
        if (found.version == 0 && criteria.needsCreateRevisionOrVersion() && !fields.complete(leaf, slot, found)) {
            incomplete = true;
            return;
        }
        if (!criteria.createRevisions().contains(found.createRevision)) {
            return;
        }
        matches++;
        switch (criteria.order()) {
            case KEY -> selection.add(found.main, found.sub, leaf, slot);
            case MOD_REVISION -> rank(found.main, leaf, slot);
            case CREATE_REVISION -> rank(found.createRevision, leaf, slot);
            case VERSION -> rank(found.version, leaf, slot);
        }
    }

    private void rank(long field, IndexLeaf leaf, int slot) {
        long rank = criteria.descending() ? -field : field;
        Candidate cutoff = best.cutoff();
        if (cutoff == null || rank < cutoff.rank) {
            best.add(new Candidate(rank, found.main, found.sub, leaf, slot));
            if (best.held() % CANDIDATES_PER_METERING == 0) {
                selection.reserve(CANDIDATE_BYTES * best.held());
            }
        }
    }
}

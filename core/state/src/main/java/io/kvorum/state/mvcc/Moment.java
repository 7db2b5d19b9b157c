package io.kvorum.state.mvcc;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.state.mvcc.index.Criteria;
import io.kvorum.state.mvcc.index.IndexLeaf;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.KeyInterval;

/** The key space after some of the changes of one write command. */
abstract class Moment implements PairSource {
    private final long revision;
    private final int changes;
    private final long compactRevision;

    /**
     * @param newRevision revision of the command's changes if it has any
     * @param changes as of {@link Moments#after}
     * @param compactRevision as of the command
     */
    Moment(long newRevision, int changes, long compactRevision) {
        this.revision = changes == 0 ? newRevision - 1 : newRevision;
        this.changes = changes == 0 ? IndexLeaf.ALL_CHANGES : changes;
        this.compactRevision = compactRevision;
    }

    @Override
    public final long revision() {
        return revision;
    }

    @Override
    public final long compactRevision() {
        return compactRevision;
    }

    @Override
    public final Selection select(KeyInterval interval, long atRevision, Criteria criteria, long limit) {
        // One that the request names was checked before the command was executed.
        long at = atRevision > 0 ? atRevision : revision;
        int changesSeen = at == revision ? changes : IndexLeaf.ALL_CHANGES;
        // A compaction at a revision keeps what all changes of it came to, and not what some of them did.
        if (at < compactRevision || at == compactRevision && changesSeen != IndexLeaf.ALL_CHANGES) {
            // Of a command that was executed long ago, and came again.
            throw KvorumException.withText(
                    StatusCode.OUT_OF_RANGE,
                    "the request was already executed, and revision " + at
                            + ", which its response was read from, has since been compacted",
                    Retry.UNKNOWN_OUTCOME);
        }
        return select(interval, at, changesSeen, criteria, limit);
    }

    /** @param changesSeen how many changes of the revision {@code at} are seen */
    abstract Selection select(KeyInterval interval, long at, int changesSeen, Criteria criteria, long limit);
}

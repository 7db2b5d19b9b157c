package io.kvorum.state.mvcc.key;

import java.util.List;

/**
 * All changes of one revision; never empty, never torn (R176).
 *
 * @param changes in sub-revision order; immutable
 * @param large whether the changes are too many to be in memory. The list then reads them from the storage, which only a thread that may
 *     block should do, and throws COMPACTED once they are gone
 */
public record RevisionChanges(long revision, List<Change> changes, boolean large) {
    /** A revision whose changes take more heap than this is large. */
    public static final long BYTES_MAX = 4 << 20;

    /** A revision that is in memory. */
    public RevisionChanges(long revision, List<Change> changes) {
        this(revision, changes, false);
    }
}

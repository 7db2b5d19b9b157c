package io.kvorum.state.mvcc.key;

import java.util.List;

/**
 * Consecutive changes of one revision.
 *
 * @param first the sub-revision of the first one
 * @param changes empty if the revision has no more
 */
public record ChangeRun(int first, List<Change> changes) {
    /** The sub-revision after the last one. */
    public int end() {
        return first + changes.size();
    }
}

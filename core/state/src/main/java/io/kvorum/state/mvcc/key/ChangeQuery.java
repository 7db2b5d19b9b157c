package io.kvorum.state.mvcc.key;

import com.google.protobuf.ByteString;

/**
 * The part of the history that a reader wants.
 *
 * @param firstSub the sub-revision at which it begins within the first revision
 * @param lastRevision inclusive; must have been published
 */
public record ChangeQuery(
        KeyInterval keys, boolean puts, boolean deletions, long firstRevision, int firstSub, long lastRevision) {
    /** The same query from another position on. */
    public ChangeQuery from(long revision, int sub) {
        return new ChangeQuery(keys, puts, deletions, revision, sub, lastRevision);
    }

    /** Whether changes of this kind are wanted. */
    public boolean accepts(boolean deletion) {
        return deletion ? deletions : puts;
    }

    /** Whether a change within its revisions is wanted. */
    public boolean accepts(ByteString key, boolean deletion) {
        return accepts(deletion) && keys.contains(key);
    }
}

package io.kvorum.engine.component;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.List;
import java.util.Optional;

/**
 * One thing that a member does beside applying the log. {@link Components} calls all of them, in the order in which the engine
 * lists them. No method blocks; all but {@link #close} are the apply lane's.
 */
public interface Component {
    /**
     * Entries were applied and published, and their callers answered. Called once at the start, too.
     *
     * @param changes of keys, ascending; often empty
     */
    default void onApplied(List<RevisionChanges> changes) {}

    /**
     * A change of membership was applied and published; comes before {@link #onApplied} of its entries.
     *
     * @param context what was given with the change
     */
    default void onMembershipApplied(Bytes context) {}

    /** All revisions that compactions have made obsolete are removed. */
    default void onCompacted() {}

    /** The whole state was replaced by a snapshot, which may bring whatever entries bring. */
    default void onReset() {
        onApplied(List.of());
    }

    /**
     * Another member leads, or another term has begun; before {@link #onLeading} if it is this member.
     *
     * @param leader empty while none is known
     */
    default void onLeaderChanged(Optional<MemberId> leader) {}

    /** This member does not lead, or does not any more; may be repeated. Before {@link #onLeaderChanged}. */
    default void onFollowing() {}

    /** This member leads {@code term}, and everything of earlier terms is applied. */
    default void onLeading(long term) {}

    /** The member stops: whatever waits is refused, and so is all that comes. Any thread. */
    default void close() {}
}

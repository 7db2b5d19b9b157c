package io.kvorum.engine.component;

import io.kvorum.engine.divergence.Divergence;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A task of a member besides applying the log. {@link Components} calls all components in the order in which the engine lists them. No
 * method blocks; all run on the apply lane, except {@link #close} and the calls that the starting thread makes at startup.
 */
public interface Component {
    /**
     * Entries were applied and published, and their callers have received the responses. Also called once at startup.
     *
     * @param changes the key changes in ascending revision order; often empty
     */
    default void onApplied(List<RevisionChanges> changes) {}

    /**
     * A membership change was applied and published. Called before {@link #onApplied} for its batch.
     *
     * @param context the context that was proposed with the change
     */
    default void onMembershipApplied(Bytes context) {}

    /**
     * The rows that a published compaction has made obsolete are removed once the result has completed, on any thread. It must complete
     * within a bounded time.
     *
     * @param awaited whether a request waits for the removal; any thread
     */
    default CompletableFuture<?> beforeRemoval(long revision, BooleanSupplier awaited) {
        return CompletableFuture.completedFuture(null);
    }

    /** All revisions that compactions have made obsolete have been removed. */
    default void onCompacted() {}

    /** A snapshot has replaced the whole state, so anything that entries can change may have changed. */
    default void onReset() {
        onApplied(List.of());
    }

    /**
     * The leader or the term has changed. If this member is the new leader, {@link #onLeading} follows.
     *
     * @param leader empty while no leader is known
     */
    default void onLeaderChanged(Optional<MemberId> leader) {}

    /** This member is not the leader, or has lost leadership. Called before {@link #onLeaderChanged}; may be repeated. */
    default void onFollowing() {}

    /** This member is the leader of {@code term}, and has applied all entries of earlier terms. */
    default void onLeading(long term) {}

    /** This member has found that its data differs from that of others, or that it no longer does. */
    default void onDivergence(Divergence divergence) {}

    /** The member is stopping: pending and future requests are rejected. Any thread. */
    default void close() {}
}

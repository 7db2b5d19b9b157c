package io.kvorum.spi.consensus;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A running algorithm on one member. Any thread may call; nothing blocks but {@code start} and {@code close}.
 *
 * <p>There is no success callback for a proposal: the machine recognises its own command when it is applied.
 */
public interface Consensus extends AutoCloseable {
    /**
     * Opens the log, replays what follows {@link ReplicatedStateMachine#applied()}, and takes part. Returns as soon as
     * the member listens to others; entries may be applied before it returns. Once.
     *
     * @throws io.kvorum.spi.ComponentException or {@link io.kvorum.spi.wal.WalCorruptionException} if it cannot start
     */
    void start(ReplicatedStateMachine machine);

    /**
     * Asks for {@code command} to become an entry; a follower forwards it (CON-8).
     *
     * @param command owned by the algorithm from now on
     * @param onFailure called at most once, on any thread, if the command will not, or may not, become an entry. Not
     *     called after the command was applied on this member, and possibly never: the caller keeps a deadline of its own
     */
    void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure);

    /**
     * An index such that a reader who has applied it sees every write that was acknowledged before this call (CON-5).
     * May be complete on return. Fails with {@link ConsensusException}.
     */
    CompletionStage<Long> readIndex();

    /**
     * Asks for a change of membership; done when the machine applies an entry with the same {@code context}, or one without a
     * context after which {@link MembershipChange#isDoneIn} holds (CON-13). At most one change is under way; a second one fails
     * with {@link ProposalFailure.Dropped}.
     */
    void changeMembership(MembershipChange change, Bytes context, Consumer<ProposalFailure> onFailure);

    /** Hands leadership over; completes when {@code to} leads. Fails with {@link ConsensusException}. */
    CompletionStage<Void> transferLeadership(MemberId to);

    /** What this member knows now; cheap, never blocks. */
    ConsensusStatus status();

    /**
     * What hinders this member, or what it leads, at the moment: one short text for each, for people who ask for its
     * status; empty if all is well. Cheap, never blocks.
     */
    default List<String> troubles() {
        return List.of();
    }

    /**
     * Makes this a read-only member, which follows a log without belonging to its cluster. The server rejects writes and linearizable
     * reads with this text, and proposes nothing. It starts serving when the machine is first told of a leader, which must be another
     * member. Constant, and available before {@link #start}.
     */
    default Optional<String> readOnlyReason() {
        return Optional.empty();
    }

    /**
     * Whether the cluster needs a majority of its voting members to serve. If not, the server does not reject membership changes for
     * endangering a quorum. Constant, and available before {@link #start}.
     */
    default boolean needsQuorum() {
        return true;
    }

    /** What replication was like so far, for people who look at it; cheap, never blocks. */
    default ReplicationStatistics replication() {
        return ReplicationStatistics.NONE;
    }

    /** The snapshots that this member is preparing or sending, by receiver; cheap, never blocks. */
    default Map<MemberId, SnapshotProgress> snapshotTransfers() {
        return Map.of();
    }

    /** How far this member has synced its log; cheap, and never blocks, even if the disk hangs. */
    @Experimental
    default LogProgress logProgress() {
        return LogProgress.IDLE;
    }

    /**
     * Reports the member's condition whenever it changes, after {@link #start}. An algorithm that gives up leadership by itself should choose
     * among its successors. Never blocks.
     */
    @Experimental
    default void onCondition(MemberCondition condition) {}

    /** Stops taking part. Waits for what is being written. May be repeated. */
    @Override
    void close();
}

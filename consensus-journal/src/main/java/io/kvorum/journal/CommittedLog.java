package io.kvorum.journal;

import io.kvorum.journal.store.Batch;
import io.kvorum.journal.store.Head;
import io.kvorum.replication.ApplyQueue;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Passes committed entries to the state machine, and tracks the membership that they define. Journal lane only. */
final class CommittedLog {
    private final ConsensusContext context;
    private final Proposals proposals;
    private final ApplyQueue delivery;
    private final History history;
    private volatile Membership membership;
    private boolean promised;
    // Advanced before entries are delivered, so that a caller whose request completes during the delivery sees its own
    // write (CON-5)
    private volatile long last;

    CommittedLog(
            ConsensusContext context, Proposals proposals, ApplyQueue delivery, History history, AppliedState applied) {
        this.context = context;
        this.proposals = proposals;
        this.delivery = delivery;
        this.history = history;
        this.membership = applied.membership();
        this.last = applied.index();
    }

    /** The index of the last entry that was delivered to the state machine, or is about to be. Any thread. */
    long last() {
        return last;
    }

    /** The membership as of {@link #last}. Any thread. */
    Membership membership() {
        return membership;
    }

    boolean isVoter(MemberId member) {
        return membership.find(member).filter(found -> !found.learner()).isPresent();
    }

    boolean isLearner(MemberId member) {
        return membership.find(member).map(Member::learner).orElse(false);
    }

    /** @throws LostEntriesException if the journal no longer has an entry that this member has applied */
    void check(Head head) {
        history.check(head);
    }

    /**
     * Fails proposals that can no longer be appended, because an entry of a later epoch is committed. A later epoch in the head does not
     * prove that: a failover may lose an election that was never confirmed.
     */
    void failProposalsOfEarlierEpochs(Optional<MemberId> leader) {
        long committedEpoch = history.current().epoch();
        proposals.failAll(epoch -> epoch < committedEpoch, new ProposalFailure.NotLeader(leader));
    }

    /** Delivers the entries of a durable batch that were not delivered yet. */
    void commit(Batch batch, List<JournalEntry> entries) {
        if (entries.size() != batch.last() - batch.first() + 1 || batch.first() > last + 1) {
            throw new IllegalArgumentException(entries.size() + " entries from " + batch.first() + " to " + batch.last()
                    + " do not follow entry " + last);
        }
        if (!promised) {
            // Records that this member has used the journal, so that it rejects an empty journal from now on (CON-12)
            context.beforeFirstPromise();
            promised = true;
        }
        history.advance(batch);
        List<CommittedEntry> committed = new ArrayList<>(entries.size());
        long bytes = 0;
        long index = batch.first();
        for (JournalEntry entry : entries) {
            if (index > last) {
                committed.add(committed(index, batch.epoch(), entry));
                bytes += entry.bytes();
                if (entry.proposer() == context.memberId().value()) {
                    proposals.settle(entry.number());
                }
            }
            index++;
        }
        last = Math.max(last, batch.last());
        delivery.apply(committed, bytes);
    }

    private CommittedEntry committed(long index, long term, JournalEntry entry) {
        return switch (entry.kind()) {
            case COMMAND -> new CommittedEntry.Command(index, term, entry.payload());
            case BLANK -> new CommittedEntry.Blank(index, term);
            case MEMBERSHIP -> {
                MembershipEntry change = MembershipEntry.decode(entry.payload());
                setMembership(change.membership());
                yield new CommittedEntry.MembershipChanged(index, term, change.membership(), change.context());
            }
        };
    }

    /** Continues after a snapshot that the state machine has installed. */
    void continueAfter(SnapshotMeta meta) {
        // The snapshot may include the entries of pending proposals
        proposals.failAll(epoch -> true, new ProposalFailure.Unknown("the member installed a snapshot"));
        setMembership(meta.membership());
        last = meta.index();
    }

    private void setMembership(Membership now) {
        membership = now;
        updatePeers(Optional.empty());
    }

    /** @param known the initial membership that this member was given when it joined or founded the cluster */
    void updatePeers(Optional<Membership> known) {
        boolean replica = ReplicaIds.isReplica(context.memberId());
        setPeers(replica ? membership : membership.toReach(context.memberId(), known.orElse(Membership.EMPTY)));
    }

    /**
     * A replica takes its peers only from a membership that lists it: it catches up from the journal alone, and most
     * members of earlier memberships no longer exist. Any thread.
     */
    void setPeers(Membership members) {
        MemberId self = context.memberId();
        if (!ReplicaIds.isReplica(self) || members.find(self).isPresent()) {
            context.peers().setPeers(members);
        }
    }
}

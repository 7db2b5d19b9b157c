package io.kvorum.journal;

import io.kvorum.journal.store.Head;
import io.kvorum.replication.ApplyQueue;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.ProposalFailure;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This member's view of the leadership. Updated on the journal lane; any thread may read it. */
final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private final MemberId self;
    private final CommittedLog log;
    private final ApplyQueue delivery;
    private final Proposals proposals;
    private final LeadershipTransfer transfer = new LeadershipTransfer();
    private final LeaderProbe probe;
    private final long timeoutNanos;

    private volatile LeaderState state = new LeaderState(Role.FOLLOWER, Optional.empty(), 0);
    private volatile Optional<MemberId> unreachableLeader = Optional.empty();
    private volatile long journalEnd;
    private volatile long confirmedNanos;
    // Journal lane only
    private Head seen = new Head(-1, 0, 0, 0, 0, 0);
    private long lastHeartbeat;

    Leadership(
            JournalSettings settings,
            ConsensusContext context,
            CommittedLog log,
            ApplyQueue delivery,
            Proposals proposals) {
        this.self = context.memberId();
        this.log = log;
        this.delivery = delivery;
        this.proposals = proposals;
        this.probe = new LeaderProbe(settings);
        // Jitter, so that followers do not all campaign at once
        this.timeoutNanos = settings.leaderTimeoutNanos()
                + context.runtime().random("journal-timeout").nextLong(settings.leaderTimeoutNanos() / 2 + 1);
    }

    LeaderState state() {
        return state;
    }

    LeadershipTransfer transfer() {
        return transfer;
    }

    LeaderProbe probe() {
        return probe;
    }

    /** The leader, if it is alive but does not respond to this member. */
    Optional<MemberId> unreachableLeader() {
        return unreachableLeader;
    }

    /** The index of the journal's last entry, as last observed. */
    long journalEnd() {
        return journalEnd;
    }

    /** The send time of the last request that confirmed this member as the leader; 0 if it is not the leader. */
    long confirmedNanos() {
        return state.leads() ? confirmedNanos : 0;
    }

    /**
     * Updates the view of a member that does not lead.
     *
     * @param sent when the request for the head was sent
     */
    void follow(Head head, long sent) {
        if (head.epoch() != seen.epoch() || head.beat() != seen.beat()) {
            lastHeartbeat = sent;
        }
        recordHead(head);
        Optional<MemberId> leader = isFree(head, sent) ? Optional.empty() : Optional.of(new MemberId(head.leader()));
        Optional<MemberId> unreachable = leader.filter(probe::isUnreachable);
        if (unreachable.isPresent() && unreachableLeader.isEmpty()) {
            LOG.warn(
                    "leader {} does not answer on its peer URLs; this member serves no writes or linearizable reads until it does",
                    unreachable.get());
        }
        unreachableLeader = unreachable;
        setState(
                log.isLearner(self) ? Role.LEARNER : Role.FOLLOWER,
                unreachable.isPresent() ? Optional.empty() : leader,
                head.epoch());
        transfer.observe(state);
    }

    /** Whether this member may campaign: there is no leader, the head names this member, or the leader has timed out. */
    boolean isFree(Head head, long now) {
        return head.leader() == 0 || head.leader() == self.value() || now - lastHeartbeat >= timeoutNanos;
    }

    /** Updates the view after the journal has made this member the leader of a new epoch, or confirmed its leadership. */
    void lead(Head head, long sent) {
        confirmedNanos = sent;
        unreachableLeader = Optional.empty();
        recordHead(head);
        setState(Role.LEADER, Optional.of(self), head.epoch());
    }

    private void recordHead(Head head) {
        seen = head;
        journalEnd = head.last();
    }

    /** Restarts the leader timeout: the leader's heartbeats probably fail too while the journal is unavailable. */
    void onJournalUnavailable(long now) {
        lastHeartbeat = now;
    }

    /** Gives up the leadership. The member learns its successor from the next poll. */
    void resign() {
        setState(Role.FOLLOWER, Optional.empty(), state.epoch());
    }

    /** Steps down because the journal has been unavailable for so long that another member may be the leader. */
    void stepDown() {
        boolean led = state.leads();
        resign();
        if (led) {
            proposals.failAll(epoch -> true, new ProposalFailure.Unknown("the journal is unavailable"));
        }
    }

    private void setState(Role role, Optional<MemberId> leader, long epoch) {
        LeaderState before = state;
        if (before.role() == role && before.epoch() == epoch && before.leader().equals(leader)) {
            return;
        }
        state = new LeaderState(role, leader, epoch);
        if (before.epoch() != epoch || !before.leader().equals(leader)) {
            delivery.leaderChanged(leader, epoch);
        }
        if (before.leads() && role != Role.LEADER) {
            dropQueue(leader);
        }
    }

    /** Fails the queued proposals, none of which was sent. Other members learn from the journal that theirs were dropped. */
    void dropQueue(Optional<MemberId> leader) {
        for (Proposals.Proposal proposal : proposals.drain()) {
            if (proposal.proposer() == self.value()) {
                proposals.fail(proposal.number(), new ProposalFailure.NotLeader(leader));
            }
        }
    }
}

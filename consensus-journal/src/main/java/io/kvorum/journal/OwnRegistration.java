package io.kvorum.journal;

import io.kvorum.journal.store.Head;
import io.kvorum.journal.store.Journal;
import io.kvorum.journal.store.Registration;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.runtime.Clock;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica registered in the journal, so that the leader {@linkplain ReplicaList lists} it. Joining therefore
 * requires write access to the journal, and no request on the peer port. Does nothing for a static member. Journal lane
 * only, except for {@link #leave}.
 */
final class OwnRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(OwnRegistration.class);
    private static final int UNLISTED_RENEWALS_BEFORE_WARNING = 4;

    private final MemberId self;
    private final long cluster;
    private final List<String> peerUrls;
    private final Incarnation incarnation;
    private final Clock clock;
    private final long renewalNanos;
    private final CommittedLog log;
    private boolean caughtUp;
    private long nextRenewal;
    private int unlistedRenewals;

    OwnRegistration(ConsensusContext context, JournalSettings settings, Incarnation incarnation, CommittedLog log) {
        this.self = context.memberId();
        this.cluster = context.clusterId();
        this.peerUrls = context.peerUrls();
        this.incarnation = incarnation;
        this.clock = context.runtime().clock();
        this.renewalNanos = settings.leaderTimeoutNanos();
        this.log = log;
    }

    /** A replica joins only after it has loaded the data, so that it receives neither clients nor the leadership before then. */
    void onCaughtUp() {
        caughtUp = true;
    }

    /** Whether this is a replica that is not in the member list, but may enter it. */
    boolean isJoining() {
        Membership members = log.membership();
        return ReplicaIds.isReplica(self)
                && members.find(self).isEmpty()
                && !members.removed().contains(self);
    }

    /** Whether this replica may join by becoming the leader. The first entry of a static cluster is left to its founders. */
    boolean mayJoinAsLeader(Head head) {
        return isJoining() && (head.last() > 0 || ReplicaIds.isReplica(cluster));
    }

    Member member() {
        return new Member(self, peerUrls, false);
    }

    /** The next renewal, if one is due. */
    Optional<JournalRequest<?>> turn(boolean leads) {
        if (!ReplicaIds.isReplica(self) || !caughtUp || clock.nanoseconds() < nextRenewal) {
            return Optional.empty();
        }
        // The leader drops a listed replica whose peer URL another process has taken.
        // The leader itself and a joining replica must check for that conflict here.
        boolean mayBeReplaced = leads || isJoining();
        return Optional.of(new JournalRequest<>(
                journal -> {
                    journal.renew(self.value(), incarnation.number(), peerUrls);
                    return mayBeReplaced ? journal.registrations() : List.<Registration>of();
                },
                this::onRenewed));
    }

    private Optional<JournalRequest<?>> onRenewed(List<Registration> registrations) {
        nextRenewal = clock.nanoseconds() + renewalNanos;
        Optional<Member> owner = ReplicaList.memberAt(
                peerUrls,
                ReplicaList.withReplicas(log.membership(), registrations).members());
        if (owner.isPresent() && !owner.get().id().equals(self)) {
            throw new ComponentException("member " + owner.get().id() + " advertises this member's peer URL "
                    + String.join(",", peerUrls) + ". Give each process its own --initial-advertise-peer-urls");
        }
        unlistedRenewals = isJoining() ? unlistedRenewals + 1 : 0;
        if (unlistedRenewals == UNLISTED_RENEWALS_BEFORE_WARNING) {
            LOG.warn(
                    "waiting for a leader to add this replica; start the cluster's static members, or upgrade them to this release");
        }
        return Optional.empty();
    }

    /** Makes the leader drop this replica at its next poll. */
    void leave(Journal journal) {
        if (ReplicaIds.isReplica(self)) {
            journal.unregister(self.value(), incarnation.number());
        }
    }
}

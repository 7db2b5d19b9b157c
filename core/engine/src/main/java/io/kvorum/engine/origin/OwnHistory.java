package io.kvorum.engine.origin;

import io.kvorum.engine.lifecycle.RunningCluster;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.origin.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** This member's origin, and the rules by which it judges the histories of its peers. Any thread. */
public final class OwnHistory {
    private record Applied(Membership membership, Optional<Origin> origin) {}

    private final NodeRuntime runtime;
    private final MemberId self;
    private final boolean joining;
    private volatile Applied applied = new Applied(Membership.EMPTY, Optional.empty());
    private volatile Optional<Consensus> consensus = Optional.empty();
    private volatile Predicate<MemberId> started = member -> false;

    public OwnHistory(NodeRuntime runtime, MemberId self, Bootstrap bootstrap) {
        this.runtime = runtime;
        this.self = self;
        this.joining = bootstrap instanceof Bootstrap.Join;
    }

    /** Call it with the state's membership before consensus starts, and after each change. */
    public void onMembership(Membership membership) {
        applied = new Applied(membership, Origin.in(membership.removed()));
    }

    /**
     * Detects a repeated restore of the same snapshot. For consensus that does not allow a member to return with less data.
     *
     * @param hasStarted whether this member has applied a member's start
     */
    public void detectRepeatedRestore(Consensus running, Predicate<MemberId> hasStarted) {
        started = hasStarted;
        consensus = Optional.of(running);
    }

    public Optional<Origin> origin() {
        return applied.origin();
    }

    public Membership membership() {
        return applied.membership();
    }

    /** A member that is not joining has a history even before it has applied an entry, and must not pass for a blank one. */
    boolean canDescribeItself() {
        return joining || !membership().members().isEmpty();
    }

    /** A joining member takes any history: the one of the cluster that added it. */
    public boolean differsFrom(PeerHistory peer) {
        Applied own = applied;
        boolean blank = joining && own.membership().members().isEmpty();
        return !blank && !peer.blank() && !own.origin().equals(peer.origin());
    }

    /** Stops this member if a majority of its voters has other histories. Otherwise it may yet become part of a majority. */
    public void stopIfOutnumbered(List<PeerHistory> peers) {
        Applied own = applied;
        List<String> others = new ArrayList<>();
        for (Member voter : own.membership().members()) {
            if (!voter.learner() && !voter.id().equals(self)) {
                peers.stream()
                        .filter(peer -> peer.isInPlaceOf(voter) && differsFrom(peer))
                        .findFirst()
                        .ifPresent(peer -> others.add("the member at " + String.join(",", voter.peerUrls()) + " "
                                + OriginConflictException.describe(peer.origin())));
            }
        }
        if (2 * others.size() > own.membership().voters().size()) {
            stop(OriginConflictException.inMinority(self, own.origin(), String.join(", and ", others)));
        }
    }

    /**
     * Stops this member if its log is as a restore has left it, although a peer of the same origin has seen it run.
     *
     * @return whether it stops
     */
    boolean stopIfRestoredAgain(MemberId peer, RunningCluster list) {
        boolean again = origin().isPresent()
                && origin().equals(Origin.in(list.removed()))
                && list.find(self).filter(RunningCluster.KnownMember::started).isPresent()
                && consensus
                        .map(Consensus::status)
                        .filter(OwnHistory::hasNoHistory)
                        .isPresent();
        if (again) {
            stop(OriginConflictException.restoredAgain(self, peer));
        }
        return again;
    }

    /** Whether the peer has run together with this member, although this member has started and knows of no start of the peer. */
    boolean mayHaveMissedRestore(PeerHistory peer) {
        return peer.started().contains(self)
                && peer.started().contains(peer.id())
                && !started.test(peer.id())
                && started.test(self)
                && membership().find(peer.id()).isPresent();
    }

    boolean isSelf(MemberId member) {
        return member.equals(self);
    }

    Optional<MemberId> leader() {
        return consensus.flatMap(running -> running.status().leader());
    }

    /** A restored snapshot counts as entry 1 of term 1. */
    private static boolean hasNoHistory(ConsensusStatus status) {
        return status.lastIndex() == 1 && status.term() <= 1 && status.leader().isEmpty();
    }

    private void stop(OriginConflictException conflict) {
        runtime.halt(String.valueOf(conflict.getMessage()), conflict);
    }
}

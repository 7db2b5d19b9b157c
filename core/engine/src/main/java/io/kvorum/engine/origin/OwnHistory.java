package io.kvorum.engine.origin;

import io.kvorum.engine.cluster.History;
import io.kvorum.engine.cluster.PeerHistory;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** This member's history, and the rules by which it judges those of its peers. Any thread. */
public final class OwnHistory {
    private final NodeRuntime runtime;
    private final MemberId self;
    private volatile Membership membership = Membership.EMPTY;
    private volatile History history;
    private volatile Optional<Consensus> consensus = Optional.empty();
    private volatile Predicate<MemberId> started = member -> false;

    public OwnHistory(NodeRuntime runtime, MemberId self, Bootstrap bootstrap) {
        this.runtime = runtime;
        this.self = self;
        this.history = bootstrap instanceof Bootstrap.Join ? new History.NoData() : new History.Unknown();
    }

    /** Call it with the state's membership before consensus starts, and after each change. */
    public void onMembership(Membership applied) {
        membership = applied;
        if (!applied.members().isEmpty()) {
            history = History.of(applied.removed());
        }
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

    public History history() {
        return history;
    }

    public boolean isRestored() {
        return history instanceof History.Restored;
    }

    public Membership membership() {
        return membership;
    }

    public Stream<Member> otherMembers() {
        return membership.members().stream().filter(member -> !member.id().equals(self));
    }

    public boolean differsFrom(PeerHistory peer) {
        return history.conflictsWith(peer.history());
    }

    /** Stops this member if a majority of its voters has other histories. Otherwise it may yet become part of a majority. */
    public void stopIfOutnumbered(List<PeerHistory> peers) {
        List<String> others = otherMembers()
                .filter(member -> !member.learner())
                .flatMap(voter -> peers.stream()
                        .filter(peer -> isInPlaceOf(peer, voter) && differsFrom(peer))
                        .limit(1)
                        .map(peer -> "the member at " + String.join(",", voter.peerUrls()) + " "
                                + OriginConflictException.describe(peer.history())))
                .toList();
        if (2 * others.size() > membership.voters().size()) {
            stop(OriginConflictException.inMinority(self, history, String.join(", and ", others)));
        }
    }

    /** A restore brings back the founders' IDs, so a member that has been replaced since has another ID at the same address. */
    private static boolean isInPlaceOf(PeerHistory peer, Member member) {
        return member.id().equals(peer.id()) || !Collections.disjoint(member.peerUrls(), peer.peerUrls());
    }

    /**
     * Stops this member if its log is as a restore has left it, although a peer of the same origin has seen it run.
     *
     * @return whether it stops
     */
    boolean stopIfRestoredAgain(PeerHistory peer) {
        boolean again = isRestored()
                && history.equals(peer.history())
                && peer.list().hasStarted(self)
                && consensus
                        .map(Consensus::status)
                        .filter(OwnHistory::hasNoHistory)
                        .isPresent();
        if (again) {
            stop(OriginConflictException.restoredAgain(self, peer.id()));
        }
        return again;
    }

    /** Whether the peer has run together with this member, although this member has started and knows of no start of the peer. */
    boolean mayHaveMissedRestore(PeerHistory peer) {
        return !started.test(peer.id())
                && started.test(self)
                && peer.list().hasStarted(self)
                && peer.list().hasStarted(peer.id())
                && membership.find(peer.id()).isPresent();
    }

    /** Whether a member that has run with this one since the restore has applied the peer's start. This member is then merely behind. */
    boolean confirms(PeerHistory witness, MemberId peer) {
        return history.equals(witness.history())
                && started.test(witness.id())
                && witness.list().hasStarted(peer);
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

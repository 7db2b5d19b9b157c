package io.kvorum.engine.origin;

import io.kvorum.engine.lifecycle.RunningCluster;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.state.origin.Origin;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The history of a peer, as its member list describes it.
 *
 * @param blank whether the peer has no state yet, because it is joining
 * @param started the members whose start the peer has applied
 */
public record PeerHistory(
        MemberId id, List<String> peerUrls, Optional<Origin> origin, boolean blank, List<MemberId> started) {
    static PeerHistory of(MemberId id, RunningCluster list) {
        return of(id, list.find(id).map(RunningCluster.KnownMember::peerUrls).orElse(List.of()), list);
    }

    /** For a list that came from these addresses. */
    public static PeerHistory of(MemberId id, List<String> peerUrls, RunningCluster list) {
        List<MemberId> started = list.members().stream()
                .filter(RunningCluster.KnownMember::started)
                .map(RunningCluster.KnownMember::id)
                .toList();
        return new PeerHistory(
                id, peerUrls, Origin.in(list.removed()), list.members().isEmpty(), started);
    }

    /** A restore brings back the founders' IDs, so a member that has been replaced since has another ID at the same address. */
    boolean isInPlaceOf(Member member) {
        return member.id().equals(id) || !Collections.disjoint(member.peerUrls(), peerUrls);
    }
}

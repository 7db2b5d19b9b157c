package io.kvorum.engine.join;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.History;
import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.engine.cluster.PeerHistory;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import java.util.List;

/**
 * The cluster that an {@link Applicant} founds if none exists.
 *
 * @param membership includes the applicant
 */
public record Founders(long clusterId, MemberId ownId, Membership membership) {
    /** The response in {@code await-founders}. It lists the founders, because each passes the barrier only if the others list it. */
    PeerHistory waitingToFound() {
        List<Member> members = membership.members().stream()
                .map(founder -> Member.newBuilder()
                        .setID(founder.id().value())
                        .addAllPeerURLs(founder.peerUrls())
                        .build())
                .toList();
        return new PeerHistory(new Members(clusterId, ownId, members, List.of()), new History.WaitingToFound());
    }

    public List<String> urlsOfOthers() {
        return membership.members().stream()
                .filter(member -> !member.id().equals(ownId))
                .flatMap(member -> member.peerUrls().stream())
                .sorted()
                .toList();
    }
}

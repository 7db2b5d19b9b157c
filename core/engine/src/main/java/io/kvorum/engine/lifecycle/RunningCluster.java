package io.kvorum.engine.lifecycle;

import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.util.List;
import java.util.Optional;

/**
 * What a member of a running cluster says of it.
 *
 * @param members ascending by id
 * @param removed ids that never come back
 */
public record RunningCluster(long clusterId, List<KnownMember> members, List<MemberId> removed) {
    public RunningCluster {
        members = List.copyOf(members);
        removed = List.copyOf(removed);
    }

    /**
     * One of its members.
     *
     * @param name empty before it has started
     * @param clientUrls empty before it has started
     */
    public record KnownMember(
            MemberId id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
        public KnownMember {
            peerUrls = List.copyOf(peerUrls);
            clientUrls = List.copyOf(clientUrls);
        }

        /** Whether it told the cluster about itself once. */
        public boolean started() {
            return !clientUrls.isEmpty();
        }

        /** As etcd prints it in messages. */
        @Override
        public String toString() {
            return "&{ID:" + id + " RaftAttributes:{PeerURLs:" + spaced(peerUrls) + " IsLearner:" + learner
                    + "} Attributes:{Name:" + name + " ClientURLs:" + spaced(clientUrls) + "}}";
        }
    }

    public static RunningCluster of(MembersProtocol.Members answer) {
        return new RunningCluster(
                answer.clusterId(),
                answer.members().stream()
                        .map(member -> new KnownMember(
                                new MemberId(member.getID()),
                                member.getName(),
                                member.getPeerURLsList(),
                                member.getClientURLsList(),
                                member.getIsLearner()))
                        .toList(),
                answer.removed());
    }

    public Optional<KnownMember> find(MemberId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    public Membership membership() {
        return new Membership(
                members.stream()
                        .map(member -> new Member(member.id(), member.peerUrls(), member.learner()))
                        .toList(),
                removed);
    }

    public static String spaced(List<String> words) {
        return "[" + String.join(" ", words) + "]";
    }

    /** As etcd prints it in messages. */
    @Override
    public String toString() {
        return "{ClusterID:" + Long.toHexString(clusterId) + " Members:"
                + spaced(members.stream().map(KnownMember::toString).toList()) + " RemovedMemberIDs:"
                + spaced(removed.stream().map(MemberId::toString).toList()) + "}";
    }
}

package io.kvorum.server.bootstrap;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.cluster.MembersProtocol.Members;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * The running cluster in which a newcomer finds its own id by its peer URLs (C64).
 *
 * @param ownId of the member that starts
 */
record JoinedCluster(Members cluster, MemberId ownId) {
    /** Fails in etcd's words unless the listed members are those of the cluster, matched by their peer URLs. */
    static JoinedCluster of(InitialCluster listed, String ownName, Members cluster, NameService names) {
        if (cluster.members().size() != listed.urlsByName().size()) {
            throw invalid(cluster, "member count is unequal");
        }
        MemberId ownId = null;
        for (Member member : cluster.members()) {
            String name = nameOf(member, listed, cluster, names);
            if (name.equals(ownName)) {
                ownId = new MemberId(member.getID());
            }
        }
        if (ownId == null) {
            throw invalid(cluster, "no member has the PeerURLs of " + ownName);
        }
        return new JoinedCluster(cluster, ownId);
    }

    private static String nameOf(Member member, InitialCluster listed, Members cluster, NameService names) {
        String difference = "";
        for (String name : listed.urlsByName().keySet()) {
            List<String> urls = listed.urlsByName().get(name).stream().sorted().toList();
            Optional<String> found = PeerUrlComparison.difference(member.getPeerURLsList(), urls, names);
            if (found.isEmpty()) {
                return name;
            }
            difference = found.get();
        }
        throw invalid(
                cluster,
                "PeerURLs: no match found for existing member (" + new MemberId(member.getID()) + ", "
                        + spaced(member.getPeerURLsList()) + "), last resolver error (" + difference + ")");
    }

    private static ComponentException invalid(Members cluster, String why) {
        return new ComponentException("error validating peerURLs {ClusterID:" + Long.toHexString(cluster.clusterId())
                + " Members:"
                + spaced(cluster.members().stream().map(JoinedCluster::describe).toList()) + " RemovedMemberIDs:"
                + spaced(cluster.removed().stream().map(MemberId::toString).toList()) + "}: " + why);
    }

    /** As etcd prints it. */
    private static String describe(Member member) {
        return "&{ID:" + new MemberId(member.getID()) + " RaftAttributes:{PeerURLs:" + spaced(member.getPeerURLsList())
                + " IsLearner:" + member.getIsLearner() + "} Attributes:{Name:" + member.getName() + " ClientURLs:"
                + spaced(member.getClientURLsList()) + "}}";
    }

    private static String spaced(List<String> words) {
        return "[" + String.join(" ", words) + "]";
    }
}

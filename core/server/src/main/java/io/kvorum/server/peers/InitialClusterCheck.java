package io.kvorum.server.peers;

import io.kvorum.engine.cluster.MemberIds;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.JoinOptions;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.server.directory.Mark;
import io.kvorum.server.directory.NodeIdentity;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.state.origin.Origin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Refuses to serve as a cluster of one if the settings list several members: each of them might do the same. {@code --force-new-cluster}
 * overrides that, also for later starts, because the operator has then chosen this member's data, unless another listed member runs
 * alone too.
 */
public record InitialClusterCheck(Configuration configuration, NodeIdentity identity, DataDirectory directory) {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Call it with the membership after the whole log has been applied. May block for the peers. */
    public void require(Membership current) {
        ListedMembers listed = new ListedMembers(configuration);
        if (!listed.areSeveral() || !hasAlwaysBeenAlone(current)) {
            return;
        }
        if (configuration.get(MemberSettings.FORCE_NEW_CLUSTER)
                || directory.textOf(Mark.ALONE).isPresent()) {
            requireNoOtherAlone(listed);
            directory.mark(Mark.ALONE, "");
        } else if (!awaitsJoiners(listed)) {
            throw new ComponentException("--initial-cluster lists several members, but this member has the data of a"
                    + " cluster of one, so they would serve different data. To keep this member's data, stop the others"
                    + " and move only their data away, start this one without --initial-cluster, run \"kvorumctl member update "
                    + identity.memberId() + " --peer-urls="
                    + String.join(
                            ",",
                            configuration
                                    .get(ClusterSettings.INITIAL_ADVERTISE_PEER_URLS)
                                    .urls())
                    + "\", and add the others one at a time with \"kvorumctl member add\" and the settings that it prints."
                    + " To found the listed cluster without this data, stop all listed members, move "
                    + Path.of(configuration.dataDirectory(), "member")
                    + " away on each (and --wal-dir, if set), and start them");
        }
    }

    /** The flag may have been set on every machine. Each listens for peers before it asks, so two that start together cannot both pass. */
    private void requireNoOtherAlone(ListedMembers listed) {
        try (PeerInquiry inquiry = new PeerInquiry(configuration, Path.of(configuration.dataDirectory()))) {
            for (String url : listed.urlsOfOthers()) {
                if (inquiry.askMembersIfRunning(List.of(url), TIMEOUT).stream()
                        .anyMatch(peer -> peer.members().size() == 1)) {
                    throw new ComponentException(
                            "--initial-cluster lists several members, and the one at " + url
                                    + " is also running as a cluster of one, so they would serve different data. Use"
                                    + " --force-new-cluster on only one member: stop the others, move their data away, and add"
                                    + " them with \"kvorumctl member add\". To run separate clusters, remove --initial-cluster");
                }
            }
        }
    }

    /** In a cluster whose membership has changed, an outdated list is normal. */
    private boolean hasAlwaysBeenAlone(Membership current) {
        return identity.clusterId() == MemberIds.cluster(List.of(identity.memberId()))
                && current.members().size() == 1
                && Origin.excludedFrom(current.removed()).isEmpty();
    }

    /** When the chart scales up, it lists the new members before they join, and they cannot join unless this member runs. */
    private boolean awaitsJoiners(ListedMembers listed) {
        if (!JoinOptions.of(configuration).isEnabled()
                || !configuration.get(ClusterSettings.INITIAL_CLUSTER_STATE).equals("existing")) {
            return false;
        }
        try (PeerInquiry inquiry = new PeerInquiry(configuration, Path.of(configuration.dataDirectory()))) {
            return inquiry.askMembersIfRunning(listed.urlsOfOthers(), TIMEOUT).stream()
                    .allMatch(peer -> peer.clusterId() == identity.clusterId()
                            && !peer.answering().equals(identity.memberId()));
        }
    }
}

package io.kvorum.engine.cluster;

import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.cluster.ClusterView;
import io.kvorum.state.mvcc.key.RevisionChanges;
import io.kvorum.state.origin.Origin;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Who this member is and what the cluster agreed upon, under etcd's names. */
public final class ClusterMeters implements Component {
    private final ClusterState cluster;
    private final Metrics metrics;
    private final String self;
    private final Set<AlarmMember> knownAlarms = new HashSet<>();
    private final Metrics.Counter leaderChanges;
    private Optional<MemberId> leader = Optional.empty();
    private ClusterView seen;
    private Optional<String> shown = Optional.empty();

    public ClusterMeters(EngineConfig config, Metrics metrics, ClusterState cluster) {
        this.cluster = cluster;
        this.metrics = metrics;
        this.leaderChanges = metrics.counter(
                "etcd_server_leader_changes_seen_total", "Times that this member has learned of a new leader.");
        this.self = config.member().id().toString();
        metrics.gauge(
                "etcd_server_id",
                "Always 1; the label has this member's hexadecimal ID.",
                () -> 1,
                "server_id",
                config.member().id().toString());
        metrics.gauge(
                "etcd_server_version",
                "Always 1; the label has the etcd version that this member reports.",
                () -> 1,
                "server_version",
                config.member().serverVersion());
        metrics.gauge(
                "etcd_server_is_learner",
                "1 on a learner, 0 on a voting member.",
                () -> cluster.view()
                                .find(config.member().id())
                                .map(Member::getIsLearner)
                                .orElse(false)
                        ? 1
                        : 0);
    }

    /** Adds the leadership gauges, which every consensus implementation can provide through its status. */
    public static void registerLeadership(Metrics metrics, Consensus consensus) {
        metrics.gauge(
                "etcd_server_has_leader",
                "1 if this member knows the current leader, 0 otherwise.",
                () -> consensus.status().leader().isPresent() ? 1 : 0);
        metrics.gauge(
                "etcd_server_is_leader",
                "1 on the leader, 0 on the other members.",
                () -> consensus.status().role() == ConsensusStatus.Role.LEADER ? 1 : 0);
    }

    @Override
    public void onLeaderChanged(Optional<MemberId> next) {
        if (next.isPresent() && !next.equals(leader)) {
            leaderChanges.increment();
        }
        leader = next;
    }

    /** Members, alarms and versions that are new to us get their lines. */
    @Override
    public void onApplied(List<RevisionChanges> changes) {
        ClusterView view = cluster.view();
        if (view == seen) {
            return;
        }
        seen = view;
        view.members().forEach(member -> showPeer(new MemberId(member.getID())));
        Origin.excludedFrom(view.removed()).forEach(this::showPeer);
        view.alarms().forEach(this::showAlarm);
        Optional<String> version = view.version();
        if (version.equals(shown)) {
            return;
        }
        shown = version;
        version.map(ClusterMeters::majorAndMinor)
                .ifPresent(name -> metrics.gauge(
                        "etcd_cluster_version",
                        "1 for the cluster version in effect, 0 for former ones.",
                        () -> isCurrent(name) ? 1 : 0,
                        "cluster_version",
                        name));
    }

    /** The member itself is one of them, as in etcd. */
    private void showPeer(MemberId peer) {
        metrics.gauge(
                "etcd_network_known_peers",
                "1 while the remote member belongs to the cluster, 0 after its removal.",
                () -> cluster.view().find(peer).isPresent() ? 1 : 0,
                "Local",
                self,
                "Remote",
                peer.toString());
    }

    private void showAlarm(AlarmMember alarm) {
        if (knownAlarms.add(alarm)) {
            metrics.gauge(
                    "etcd_debugging_server_alarms",
                    "1 while the alarm is active for the member, 0 after it is cleared.",
                    () -> cluster.view().alarms().contains(alarm) ? 1 : 0,
                    "server_id",
                    Long.toHexString(alarm.getMemberID()),
                    "alarm_type",
                    alarm.getAlarm().name());
        }
    }

    private boolean isCurrent(String name) {
        return cluster.view()
                .version()
                .map(ClusterMeters::majorAndMinor)
                .filter(name::equals)
                .isPresent();
    }

    private static String majorAndMinor(String version) {
        return version.substring(0, version.lastIndexOf('.'));
    }
}

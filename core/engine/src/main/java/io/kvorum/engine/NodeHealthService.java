package io.kvorum.engine;

import io.kvorum.api.NodeHealth;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.cluster.KnownLeader;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.progress.ProgressMonitor;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.state.cluster.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** What the health and version pages need to know; from memory, any thread. */
final class NodeHealthService implements NodeHealth {
    private final EngineConfig config;
    private final ClusterState cluster;
    private final KnownLeader leader;
    private final BooleanSupplier users;
    private final PeerTransport peers;
    private final ProgressMonitor progress;
    private final SpaceCheck space;

    /** @param users whether they are switched on */
    NodeHealthService(
            EngineConfig config,
            ClusterState cluster,
            KnownLeader leader,
            BooleanSupplier users,
            PeerTransport peers,
            ProgressMonitor progress,
            SpaceCheck space) {
        this.space = space;
        this.progress = progress;
        this.config = config;
        this.cluster = cluster;
        this.leader = leader;
        this.users = users;
        this.peers = peers;
    }

    @Override
    public String serverVersion() {
        return config.member().serverVersion();
    }

    @Override
    public Optional<String> clusterVersion() {
        return cluster.view().version();
    }

    @Override
    public Optional<String> storageVersion() {
        return cluster.view().version();
    }

    @Override
    public List<AlarmMember> alarms() {
        return space.withAlarm(progress.alarms());
    }

    @Override
    public boolean hasLeader() {
        return leader.isKnown();
    }

    @Override
    public boolean asksForUsers() {
        return users.getAsBoolean();
    }

    @Override
    public boolean authenticatesByCertificate() {
        return asksForUsers() && config.authentication().byCertificate();
    }

    @Override
    public boolean isLearner() {
        return cluster.view()
                .find(config.member().id())
                .map(Member::getIsLearner)
                .orElse(false);
    }

    @Override
    public Optional<String> connectionProblem() {
        return leader.leader()
                .filter(id -> !id.equals(config.member().id()))
                .filter(id ->
                        peers.peerState(id).filter(state -> !state.connected()).isPresent())
                .map(id -> "this member cannot connect to the leader " + id
                        + cluster.view()
                                .find(id)
                                .map(member -> " at " + member.getPeerURLsList())
                                .orElse("")
                        + "; check that URL and the network");
    }

    @Override
    public boolean isLagging() {
        return progress.condition().lagging();
    }

    @Override
    public Optional<String> stall() {
        return progress.stall();
    }
}

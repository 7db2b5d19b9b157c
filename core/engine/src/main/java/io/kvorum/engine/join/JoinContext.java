package io.kvorum.engine.join;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.JoinPolicy;
import io.kvorum.engine.config.PeerTrust;
import io.kvorum.engine.membership.LeaderChanges;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.cluster.ClusterState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The dependencies of a running member's side of the join protocol.
 *
 * @param lane the apply lane
 * @param authEnabled whether v3 or v2 authentication is enabled, as far as this member has applied
 */
public record JoinContext(
        EngineConfig config,
        NodeRuntime runtime,
        Lane lane,
        ClusterState cluster,
        Consensus consensus,
        LeaderChanges changes,
        BooleanSupplier authEnabled) {

    JoinPolicy policy() {
        return config.reconfiguration().join();
    }

    /** Whether the peer port accepts the certificates of users who may not read all data. */
    boolean acceptsUsersAsPeers() {
        return policy().peerTrust() == PeerTrust.CLIENTS_TOO && authEnabled.getAsBoolean();
    }

    MemberId self() {
        return config.member().id();
    }

    long now() {
        return runtime.clock().nanoseconds();
    }

    /** The leader's record of a member, if that member has responded within {@code window}. */
    Optional<ConsensusStatus.Peer> heardFrom(Member member, Duration window) {
        return consensus.status().peers().stream()
                .filter(peer -> peer.id().value() == member.getID()
                        && peer.lastContactNanoseconds() != 0
                        && now() - peer.lastContactNanoseconds() <= window.toNanos())
                .findFirst();
    }
}

package io.kvorum.journal;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ExternalIdentity;
import io.kvorum.spi.consensus.Member;
import io.kvorum.tck.cluster.ClusterMember;
import io.kvorum.tck.cluster.ConsensusCluster;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** A simulated cluster whose processes get their identity from the database, as servers without {@code --initial-cluster} do. */
final class Replicas implements ConsensusFactory {
    final SimulatedConnections connections;
    final ConsensusCluster cluster;
    /** Why members have stopped by themselves. */
    final List<String> halts = new ArrayList<>();

    private final Random random;
    private final Map<MemberId, List<String>> addresses = new HashMap<>();

    Replicas(long seed) {
        connections = new SimulatedConnections(seed);
        random = new Random(seed);
        Config config = new SimulatedFactory(connections)
                .config(Map.of("snapshot-bytes", "4k", "kept-entries", "10", "leader-timeout", "1s"));
        cluster = new ConsensusCluster(seed, this, config);
        connections.setUnreachable(cluster.network()::isIsolated);
    }

    ExternalIdentity identify(String host) {
        return new IdentityLookup(connections.database(), random).identify(List.of(url(host)), true);
    }

    /** Starts a process with an empty data directory. */
    ClusterMember start(String host) {
        ExternalIdentity identity = identify(host);
        ClusterMember member = cluster.newMember(identity.memberId().value());
        start(member, host, new Bootstrap.Join(identity.known()));
        return member;
    }

    /** Starts a process with the data directory of an earlier one. */
    void restart(ClusterMember member, String host) {
        start(member, host, new Bootstrap.Restart());
    }

    private void start(ClusterMember member, String host, Bootstrap bootstrap) {
        // The simulated network reaches a member only at the URL that the kit has given it
        addresses.put(
                member.id(), List.of(url(host), member.member(false).peerUrls().get(0)));
        member.start(bootstrap);
        member.runtime().onHalt(halt -> halts.add(halt.reason()));
    }

    private static String url(String host) {
        return "http://" + host + ":2380";
    }

    /** Waits until each of these members that runs lists exactly them, at their current addresses. */
    void awaitMembers(ClusterMember... expected) {
        Set<Member> wanted = Set.copyOf(Stream.of(expected)
                .map(one -> new Member(
                        one.id(),
                        addresses.getOrDefault(one.id(), one.member(false).peerUrls()),
                        false))
                .toList());
        cluster.await(
                () -> Stream.of(expected)
                        .filter(ClusterMember::alive)
                        .allMatch(one -> Set.copyOf(
                                        one.machine().applied().membership().members())
                                .equals(wanted)),
                "for the members " + wanted);
    }

    @Override
    public String name() {
        return "journal";
    }

    @Override
    public Set<Part> uses() {
        return Set.of(Part.PEERS);
    }

    /** The kit's context has a fixed cluster ID and no peer URLs. */
    @Override
    public Consensus create(Config config, ConsensusContext context) {
        long clusterId = connections.database().cluster().orElse(context.clusterId());
        List<String> peerUrls = addresses.getOrDefault(context.memberId(), List.of());
        ConsensusContext own = (ConsensusContext) Proxy.newProxyInstance(
                ConsensusContext.class.getClassLoader(),
                new Class<?>[] {ConsensusContext.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "clusterId" -> clusterId;
                    case "peerUrls" -> peerUrls;
                    default -> method.invoke(context, arguments);
                });
        return new SimulatedFactory(connections).create(config, own);
    }
}

package io.kvorum.engine;

import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.JoinPolicy;
import io.kvorum.engine.config.JoinSecret;
import io.kvorum.engine.config.PeerTrust;
import io.kvorum.engine.config.Reconfiguration;
import io.kvorum.engine.join.Applicant;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.join.LocalData;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.network.SimulatedPeerTransportFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/** An {@link EngineWorld} with applicants. */
final class JoinWorld {

    final EngineWorld world;
    private final int size;
    private final JoinPolicy policy;
    private int processes;

    record Host(
            String url,
            Applicant applicant,
            PeerTransport peers,
            SimulatedRuntime runtime,
            AtomicBoolean agreed,
            CompletableFuture<Decision> decision) {}

    private record UnchangedDirectory(AtomicBoolean agreed) implements Applicant.Directory {
        @Override
        public boolean isUnchanged() {
            return true;
        }

        @Override
        public void recordAgreement() {
            agreed.set(true);
        }
    }

    /** @param running how many of the founders run */
    JoinWorld(int size, int running, JoinPolicy policy) {
        this.size = size;
        this.policy = policy;
        this.world = EngineWorld.of(size, this::configure, running);
    }

    static JoinPolicy policy(Optional<String> secret, boolean peersVerified) {
        return policy(secret, peersVerified ? PeerTrust.MEMBERS_ONLY : PeerTrust.ANYONE);
    }

    static JoinPolicy policy(Optional<String> secret, PeerTrust peerTrust) {
        return new JoinPolicy(
                true, secret.map(JoinSecret::new), peerTrust, Duration.ofSeconds(5), Duration.ofMinutes(2));
    }

    EngineConfig configure(EngineConfig config) {
        return new EngineConfig(
                config.member(),
                config.timing(),
                config.limits(),
                config.compaction(),
                new Reconfiguration(true, 1, policy),
                config.authentication(),
                config.upkeep());
    }

    void kill(MemberId id) {
        world.node(id.value()).runtime().crash();
        world.log.members.remove(id);
    }

    /** Kills a founder and starts it again without data. */
    Host wipe(int founder) {
        kill(new MemberId(founder));
        return founder(founder, new LocalData.Empty());
    }

    Host founder(int number, LocalData data) {
        return apply(founderApplication(number, data));
    }

    Application founderApplication(int number, LocalData data) {
        List<Member> members = IntStream.rangeClosed(1, size)
                .mapToObj(n -> new Member(new MemberId(n), List.of(EngineWorld.url(n)), false))
                .toList();
        Founders founders =
                new Founders(EngineWorld.CLUSTER_ID, new MemberId(number), new Membership(members, List.of()));
        return new Application(
                "n" + number,
                List.of(EngineWorld.url(number)),
                Optional.of(founders),
                List.of(),
                true,
                false,
                false,
                Optional.empty(),
                data);
    }

    /** Starts a process with {@code --join} that knows its own URL and that of one follower. */
    Host joiner(int number, Optional<String> secret, boolean autoRejoin, LocalData data) {
        String url = EngineWorld.url(number);
        return apply(new Application(
                "n" + number,
                List.of(url),
                Optional.empty(),
                List.of(url, EngineWorld.url(Math.min(2, size))),
                autoRejoin,
                true,
                false,
                secret.map(JoinSecret::new),
                data));
    }

    Host apply(Application application) {
        return apply(application, application.peerUrls().get(0));
    }

    Host apply(Application application, String listenUrl) {
        String name = "applicant" + ++processes;
        SimulatedRuntime runtime = new SimulatedRuntime(world.simulation, name, Path.of(name));
        PeerTransport peers = new SimulatedPeerTransportFactory(world.network)
                .create(
                        Config.defaults(List.of()),
                        new FixedPeerContext(runtime, new MemberId(-processes), 0, "shared", List.of(listenUrl)));
        AtomicBoolean agreed = new AtomicBoolean();
        Applicant applicant =
                new Applicant(application, new UnchangedDirectory(agreed), new ClusterEvidence(), runtime, peers);
        peers.start();
        return new Host(
                listenUrl, applicant, peers, runtime, agreed, applicant.start().toCompletableFuture());
    }

    Decision await(Host process) {
        if (!world.simulation.runUntil(process.decision()::isDone, EngineWorld.PATIENCE)) {
            throw new AssertionError("still waiting: " + process.applicant().waitingFor());
        }
        return process.decision().join();
    }

    /** Waits until the process is admitted, and ends it. */
    MemberId admitted(Host process) {
        MemberId id = ((Decision.Join) await(process)).id();
        process.peers().close();
        world.urls.put(id, process.url());
        return id;
    }

    /** Waits until the process is admitted, and starts its member. */
    MemberId enter(Host process) {
        MemberId id = admitted(process);
        world.start(id.value(), this::configure);
        return id;
    }

    /** Runs for a minute, and returns why the process is still waiting. */
    String stillWaiting(Host process) {
        world.run(Duration.ofMinutes(1));
        if (process.decision().isDone()) {
            throw new AssertionError("it has decided: " + process.decision().join());
        }
        return process.applicant().waitingFor();
    }

    Membership membership() {
        return world.log.membership;
    }
}

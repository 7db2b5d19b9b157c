package io.kvorum.simulation.measure;

import io.kvorum.engine.config.Upkeep;
import io.kvorum.simulation.node.NodeWatch;
import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.simulation.part.ConsensusChannels;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.wal.WalDecorator;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** A serving cluster with the exact latencies of a scenario, led by its first member. It counts the work of its consensus. */
final class MeasuredCluster implements NodeWatch {
    static final Duration LIMIT = Duration.ofSeconds(30);

    final Simulation simulation;
    final SimulatedNetwork network;
    final List<SimulatedNode> nodes = new ArrayList<>();
    private final Scenario scenario;
    private final ConsensusChannels channels = new ConsensusChannels();
    private long messages;
    private long bytes;
    private long syncs;

    /** Totals of all members. */
    record Counts(long nanoseconds, long messages, long bytes, long syncs) {}

    MeasuredCluster(long seed, Scenario scenario, Parts parts) {
        this.scenario = scenario;
        simulation = Simulation.inOrder(new SplittableRandom(seed).nextLong());
        network = new SimulatedNetwork(simulation);
        network.setDelay(Duration.ZERO, Duration.ZERO);
        network.observe(channels.filter((from, to, channel, kind, payload) -> {
            messages++;
            bytes += payload.length();
            return () -> {};
        }));
        List<Member> founders = IntStream.rangeClosed(1, scenario.members())
                .mapToObj(id -> SimulatedNode.founder(new MemberId(id)))
                .toList();
        Bootstrap bootstrap = new Bootstrap.New(new Membership(founders, List.of()));
        for (int from = 0; from < founders.size(); from++) {
            nodes.add(new SimulatedNode(simulation, network, parts, founders.get(from), bootstrap, this));
            nodes.get(from).setSyncTime(scenario.sync());
            nodes.get(from).setUpkeep(Upkeep.DEFAULT);
            for (int to = 0; to < founders.size(); to++) {
                network.setLatency(founders.get(from).id(), founders.get(to).id(), scenario.latency(from, to));
            }
        }
        if (parts.shared().isPresent()
                || !nodes.get(0).consensusFactory().uses().contains(ConsensusFactory.Part.PEERS)) {
            throw new IllegalStateException("it does not replicate over the peer transport, where the latencies apply");
        }
        nodes.forEach(SimulatedNode::start);
        await(
                () -> nodes.stream().allMatch(SimulatedNode::isServing) && leader().isPresent(),
                "the members did not start serving");
        leader().filter(leader -> leader > 0)
                .ifPresent(leader -> nodes.get(leader)
                        .consensus()
                        .transferLeadership(nodes.get(0).id()));
        await(() -> leader().equals(Optional.of(0)), "leadership was not transferred to member 1");
        simulation.runFor(Duration.ofSeconds(5));
    }

    /** The position of the running leader with the highest term. */
    Optional<Integer> leader() {
        return IntStream.range(0, nodes.size())
                .boxed()
                .filter(i -> nodes.get(i).isAlive())
                .filter(i -> nodes.get(i).consensus().status().role() == ConsensusStatus.Role.LEADER)
                .max(Comparator.comparingLong(
                        i -> nodes.get(i).consensus().status().term()));
    }

    Counts count(Runnable phase) {
        Counts before = new Counts(simulation.nanoseconds(), messages, bytes, syncs);
        phase.run();
        return new Counts(
                simulation.nanoseconds() - before.nanoseconds(),
                messages - before.messages(),
                bytes - before.bytes(),
                syncs - before.syncs());
    }

    void await(BooleanSupplier condition, String otherwise) {
        if (!simulation.runUntil(condition, LIMIT)) {
            throw new IllegalStateException(otherwise + " within " + LIMIT.toSeconds()
                    + " s; check the settings, and that the latencies are well below the election timeout");
        }
    }

    @Override
    public PeerTransport watch(MemberId member, PeerTransport peers) {
        return channels.watch(peers);
    }

    @Override
    public WalOpener watch(MemberId member, WalOpener wal) {
        SimulatedNode node = nodes.get((int) member.value() - 1);
        return replay -> new WalDecorator(wal.open(replay)) {
            @Override
            public long sync() {
                if (node.isServing()
                        && !scenario.sync().isZero()
                        && !node.runtime().isOnLane(LaneKind.LOG)) {
                    throw new IllegalStateException("the sync time applies only on a lane of LaneKind.LOG; sync there");
                }
                syncs++;
                return super.sync();
            }
        };
    }

    @Override
    public void halted(MemberId member, String reason, Throwable cause) {
        // Thrown outside the member's task, where nothing catches it.
        simulation.after(Duration.ZERO, () -> {
            throw new IllegalStateException("member " + member + " halted: " + reason + ": " + cause, cause);
        });
    }
}

package io.kvorum.simulation;

import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import io.kvorum.tck.sim.network.SimulatedPeerTransportFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Somebody who calls himself a member and is in no membership: he campaigns, says that he leads, that terms are higher and that
 * more is committed than is. The messages are those of {@code consensus-raft}, in its format.
 */
final class SimulatedIntruder {
    private static final MemberId ID = new MemberId(0xbad);
    private static final int PAUSE_MILLISECONDS_MAX = 20;
    /** Of a request to append nothing. */
    private static final int APPEND_BYTES = 38;

    private final Simulation simulation;
    private final Fleet fleet;
    private final RandomGenerator random;
    private final PeerTransport transport;

    SimulatedIntruder(Simulation simulation, SimulatedNetwork network, Fleet fleet) {
        this.simulation = simulation;
        this.fleet = fleet;
        this.random = simulation.random("intruder");
        SimulatedRuntime runtime = new SimulatedRuntime(simulation, "intruder", Path.of("/intruder"));
        this.transport = new SimulatedPeerTransportFactory(network)
                .create(
                        Config.defaults(List.of()),
                        new FixedPeerContext(
                                runtime,
                                ID,
                                SimulatedNode.CLUSTER_ID,
                                fleet.nodes().get(0).consensusFactory().name(),
                                List.of("http://intruder:2380")));
        transport.start();
    }

    /** Talks to everybody for a while. */
    void talkFor(Duration duration) {
        talkUntil(simulation.nanoseconds() + duration.toNanos());
    }

    private void talkUntil(long end) {
        if (simulation.nanoseconds() > end) {
            return;
        }
        transport.setPeers(new Membership(
                fleet.nodes().stream()
                        .map(node -> new Member(node.id(), node.peerUrls(), false))
                        .toList(),
                List.of()));
        for (SimulatedNode node : fleet.nodes()) {
            if (node.isAlive()) {
                long term = node.consensus().status().term() + random.nextInt(3);
                transport.channel("raft").send(node.id(), PeerChannel.Urgency.URGENT, message(term));
            }
        }
        simulation.after(Duration.ofMillis(1 + random.nextInt(PAUSE_MILLISECONDS_MAX)), () -> talkUntil(end));
    }

    private Bytes message(long term) {
        long much = 1_000_000;
        return switch (random.nextInt(6)) {
            // A vote, by order of the leader, for the best log of all
            case 0 -> encode(3, term, much, term - 1, 1L << 56, 0, 0); // the flag is the first byte of its number
            case 1 -> encode(8, term, random.nextInt(100), 1);
            case 2 -> encode(5, term, random.nextInt(100), 1, much, 0).slice(0, APPEND_BYTES);
            case 3 -> encode(7, term, 0, 0, 0);
            case 4 -> encode(9, term, much);
            default -> encode(14, term);
        };
    }

    private static Bytes encode(int kind, long term, long... fields) {
        ByteBuffer target = ByteBuffer.allocate(10 + 8 * fields.length)
                .put((byte) 1)
                .put((byte) kind)
                .putLong(term);
        for (long field : fields) {
            target.putLong(field);
        }
        return Bytes.wrap(target.array());
    }
}

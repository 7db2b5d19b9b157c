package io.kvorum.tck.consensus;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import io.kvorum.tck.sim.network.SimulatedPeerTransportFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A member in virtual time, in the thread of the test. */
final class SimulatedMember extends SingleMember {
    private static final Path ROOT = Path.of("/member");
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration SIDE_WORK = Duration.ofMinutes(5);

    private final Simulation simulation;
    private final SimulatedNetwork network;
    private int lives;
    private SimulatedRuntime runtime;

    SimulatedMember(Simulation simulation, ConsensusFactory factory, Config config) {
        super(factory, config, simulation.random("disk"));
        this.simulation = simulation;
        this.network = new SimulatedNetwork(simulation);
    }

    @Override
    NodeRuntime newLife() {
        lives++;
        runtime = new SimulatedRuntime(simulation, "n" + lives, ROOT);
        return runtime;
    }

    @Override
    Path directory() {
        return null;
    }

    @Override
    PeerTransport newPeers(NodeRuntime life, String algorithm) {
        PeerTransport peers = new SimulatedPeerTransportFactory(network)
                .create(
                        Config.defaults(List.of()),
                        new FixedPeerContext(life, ID, 0xc1, algorithm, List.of("http://one:2380")));
        peers.start();
        return peers;
    }

    @Override
    void crash(CrashLoss loss) {
        runtime.crash();
        disk().crash(loss);
    }

    @Override
    void await(BooleanSupplier condition, String what) {
        if (!simulation.runUntil(condition, PATIENCE)) {
            throw new AssertionError("timed out after " + PATIENCE + " of virtual time waiting " + what + " (seed "
                    + simulation.seed() + "). Virtual time does not wait for other threads: "
                    + TimeLimit.OWN_THREADS);
        }
    }

    @Override
    void step() {
        simulation.step();
    }

    @Override
    void settle() {
        simulation.runFor(SIDE_WORK);
    }

    @Override
    boolean isHalted() {
        return runtime.halted() != null;
    }

    @Override
    void expectHalt() {
        runtime.onHalt(halt -> {});
    }

    /** Whether the present life has neither crashed nor halted. */
    boolean isAlive() {
        return runtime.alive();
    }
}

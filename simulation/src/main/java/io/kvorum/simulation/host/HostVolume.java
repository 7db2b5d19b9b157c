package io.kvorum.simulation.host;

import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A disk with a data directory, which one member after another uses. */
public final class HostVolume {
    private final SimulatedDisk firstDisk;
    private Optional<SimulatedNode> node = Optional.empty();

    public HostVolume(RandomGenerator random) {
        firstDisk = new SimulatedDisk(random);
    }

    /** The latest member here; it may have been wiped. */
    public Optional<SimulatedNode> node() {
        return node;
    }

    /** Wiping or rolling back a member replaces its disk. */
    public SimulatedDisk disk() {
        return node.map(SimulatedNode::disk).orElse(firstDisk);
    }

    public void assign(SimulatedNode next) {
        next.takeOver(disk(), MountPoint.DATA.resolve("member"));
        node = Optional.of(next);
    }
}

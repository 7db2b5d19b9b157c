package io.kvorum.simulation.host;

import io.kvorum.server.directory.DataDirectory;
import io.kvorum.simulation.node.Backup;
import io.kvorum.simulation.node.DiskImage;
import io.kvorum.simulation.node.HostedStart;
import io.kvorum.simulation.node.NodeWatch;
import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The data directory that {@code kvorum restore} creates for a founder. The backup has no keys, so that the checks of a run see the
 * whole history of the store.
 *
 * @param founders with their origin
 */
public record RestoredDisk(DiskImage image, Membership founders) {
    /**
     * Runs the member without peers, in a simulation of its own, until its log has what a restart needs.
     *
     * @return empty unless the log and the storage are on the simulated disk, and consensus uses Raft's formats
     */
    public static Optional<RestoredDisk> of(Parts parts, Member self, Membership founders) {
        if (!parts.raftFormats() || parts.shared().isPresent()) {
            return Optional.empty();
        }
        Simulation simulation = new Simulation(self.id().value());
        SimulatedNode node = new SimulatedNode(
                simulation, new SimulatedNetwork(simulation), parts, self, new Bootstrap.New(founders), NodeWatch.NONE);
        HostVolume volume = new HostVolume(simulation.random("volume"));
        volume.assign(node);
        try (DataDirectory directory = DataDirectory.open(
                new MountPoint(() -> volume), () -> Instant.EPOCH, MountPoint.DATA, Optional.empty(), false)) {
            HostDirectory.PLUGINS.record(directory, SimulatedNode.CLUSTER_ID, self.id());
            Optional<Membership> recorded = new Backup(new WriteBatch(), 1)
                    .restore(simulation, node, directory.of("storage").getParent(), founders);
            if (recorded.isEmpty()) {
                return Optional.empty();
            }
            node.startNextIn(new HostedStart(directory, new Bootstrap.New(recorded.get())));
            node.start();
            simulation.runFor(Duration.ofMillis(100));
            node.crash(CrashLoss.NOTHING);
            return node.keepsFilesOnSimulatedDisk()
                    ? Optional.of(new RestoredDisk(node.image(), recorded.get()))
                    : Optional.empty();
        } finally {
            node.disk().discard();
        }
    }
}

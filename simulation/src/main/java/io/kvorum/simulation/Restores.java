package io.kvorum.simulation;

import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.join.LocalData;
import io.kvorum.simulation.host.MountPoint;
import io.kvorum.simulation.host.RestoredDisk;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Founds a cluster from a backup, as the Helm chart does. Before each start without a data directory, a founder runs
 * {@code kvorum await-founders}, and is restored if it passes that barrier.
 */
final class Restores {
    private static final int DELAY_MILLISECONDS_MAX = 5_000;

    private final World world;
    private final DataLosses losses;
    private final Membership founders;
    private final RandomGenerator random;
    private final Map<MemberId, RestoredDisk> disks = new HashMap<>();

    Restores(World world, DataLosses losses, Membership founders) {
        this.world = world;
        this.losses = losses;
        this.founders = founders;
        this.random = world.simulation().random("restores");
    }

    /** Call it before any host starts. It has no effect if the plug-ins of a founder do not support a {@link RestoredDisk}. */
    void enable() {
        for (Member founder : founders.members()) {
            RestoredDisk.of(world.fleet().find(founder.id()).parts(), founder, founders)
                    .ifPresent(disk -> disks.put(founder.id(), disk));
        }
        if (disks.size() < Math.max(2, founders.members().size())) {
            disks.clear();
            return;
        }
        // A founder cannot be counted on before it is restored: the barrier needs all the others.
        founders.voters().forEach(losses::lose);
        MemberId first = founders.voters().get(0);
        world.recorder().beginWithRestore(first, disks.get(first).founders());
    }

    boolean isEnabled() {
        return !disks.isEmpty();
    }

    /** The barrier that the host must pass before its next start, if any. */
    Optional<Barrier> barrierOf(Host host) {
        boolean due = disks.containsKey(host.firstId())
                && host.isMounted()
                && !host.visibleVolume().disk().volume().exists(MountPoint.DATA);
        return due ? Optional.of(new Barrier(host)) : Optional.empty();
    }

    /** Often none, and otherwise longer than a restore and an election, so that the founders pass the barrier in any order. */
    Duration drawDelay() {
        return Duration.ofMillis(random.nextInt(3) == 0 ? 0 : random.nextInt(DELAY_MILLISECONDS_MAX));
    }

    /** A founder that has applied the start of another one. A restart may make it forget that for a moment. */
    private record Witness(SimulatedNode node, int life) {
        boolean isRunning() {
            return node.isAlive() && node.lives() == life;
        }
    }

    /** One run of the barrier. */
    final class Barrier {
        private final Host host;
        private final SimulatedNode member;
        private final List<Witness> witnesses;

        private Barrier(Host host) {
            this.host = host;
            this.member = world.fleet().find(host.firstId());
            this.witnesses = founders.voters().stream()
                    .map(world.fleet()::find)
                    .filter(other -> other.isAlive() && other.hasAppliedStartOf(member.id()))
                    .map(other -> new Witness(other, other.lives()))
                    .toList();
        }

        Application application() {
            return new Application(
                    host.name(),
                    host.peerUrls(),
                    Optional.of(new Founders(SimulatedNode.CLUSTER_ID, member.id(), founders)),
                    List.of(),
                    false,
                    false,
                    false,
                    Optional.empty(),
                    new LocalData.ToBeRestored());
        }

        /** Checks the barrier's decision, and returns whether the host has been restored. */
        boolean follow(Decision decision) {
            world.trace().say(host.name() + " leaves the barrier with " + decision);
            boolean passed = decision instanceof Decision.Found;
            boolean hasRun = member.lives() > 0;
            if (passed && !hasRun) {
                world.coverage().count("members restored after the barrier");
                member.restore(disks.get(member.id()).image());
                losses.resumed(member.id());
                return true;
            }
            if (!hasRun) {
                world.violations().add("barrier: " + host.name() + " has never run, but got " + decision);
            } else if (!passed) {
                world.coverage().count("restores refused by the barrier");
            } else if (witnesses.stream().anyMatch(Witness::isRunning)) {
                world.violations().add("barrier: " + host.name() + " passed, although a founder knows that it has run");
            } else {
                // As in etcd, only a peer that has applied a member's start can tell that the member has run.
                world.coverage().count("barriers passed after a start that no founder had applied");
            }
            return false;
        }
    }
}

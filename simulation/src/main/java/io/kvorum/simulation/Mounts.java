package io.kvorum.simulation;

import io.kvorum.engine.lifecycle.Stop;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.ComponentException;
import java.time.Duration;

/** Unmounts a host's volume temporarily. */
record Mounts(World world, Hosts hosts, DataLosses losses) {
    /** For this long after the volume is back, a replacement that was requested in its absence may still remove the member. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(30);

    static Stop replaced() {
        return new Stop(Stop.Kind.DIRECTORY_REPLACED, new ComponentException("its directory was replaced"));
    }

    /** The host must have a member on its volume. */
    void unmountFor(Host host, Duration duration) {
        SimulatedNode node = host.node().orElseThrow();
        losses.hide(node.id());
        setMounted(host, false);
        world.simulation().after(duration, () -> {
            setMounted(host, true);
            revealWhenSettled(node);
        });
    }

    private void revealWhenSettled(SimulatedNode node) {
        world.simulation().after(SETTLING_TIME, () -> {
            long atItsAddress = world.membership().members().stream()
                    .filter(member -> member.peerUrls().equals(node.peerUrls()))
                    .count();
            if (world.membership().removed().contains(node.id()) || atItsAddress > 1) {
                losses.lose(node.id());
            }
            losses.reveal(node.id());
        });
    }

    private void setMounted(Host host, boolean mounted) {
        world.trace().say("the volume of " + host.name() + (mounted ? " is mounted" : " is not mounted"));
        host.setMounted(mounted);
        host.process().ifPresent(process -> process.halt(replaced()));
        host.visibleVolume().node().ifPresent(node -> hosts.show(host, node));
        hosts.start(host);
    }
}

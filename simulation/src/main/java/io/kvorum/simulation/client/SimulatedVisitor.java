package io.kvorum.simulation.client;

import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import java.time.Duration;
import java.util.random.RandomGenerator;

/** Somebody who comes to some member again and again, after random pauses. */
abstract class SimulatedVisitor {
    final Simulation simulation;
    final Fleet fleet;
    final RandomGenerator random;
    private final int pauseMillisecondsMax;
    private boolean stopped;

    /** @param purpose of his random numbers */
    SimulatedVisitor(Simulation simulation, Fleet fleet, String purpose, int pauseMillisecondsMax) {
        this.simulation = simulation;
        this.fleet = fleet;
        this.random = simulation.random(purpose);
        this.pauseMillisecondsMax = pauseMillisecondsMax;
    }

    /** Does something at a member that serves. */
    abstract void visit(SimulatedNode node);

    public void start() {
        visitLater();
    }

    /** Draws the time until the next visit. */
    Duration pause() {
        return Duration.ofMillis(1 + random.nextInt(pauseMillisecondsMax));
    }

    final void visitLater() {
        simulation.after(pause(), () -> {
            if (stopped) {
                return;
            }
            SimulatedNode node = fleet.nodes().get(random.nextInt(fleet.nodes().size()));
            if (node.isServing()) {
                visit(node);
            }
            visitLater();
        });
    }

    public void stop() {
        stopped = true;
    }
}

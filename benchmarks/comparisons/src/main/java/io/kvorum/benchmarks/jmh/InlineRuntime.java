package io.kvorum.benchmarks.jmh;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;

/** Runs all lanes on the benchmark's thread, in the test kit's simulation. Its clock barely moves, so periodic timers do not fire. */
final class InlineRuntime {
    /** The simulation takes millions of tasks at one instant for an endless loop. */
    private static final Duration TICK = Duration.ofNanos(1);

    private final Simulation simulation = Simulation.inOrder(1);
    final NodeRuntime node;

    InlineRuntime(Path directory) {
        node = new SimulatedRuntime(simulation, "benchmark", directory);
    }

    /** Runs a task on a lane, and then everything that follows from it. */
    void run(Lane lane, Runnable task) {
        node.schedule(lane, TICK, task);
        simulation.runFor(TICK);
    }

    /** Runs the tasks that are waiting. */
    void drain() {
        simulation.after(TICK, () -> {});
        simulation.runFor(TICK);
    }
}

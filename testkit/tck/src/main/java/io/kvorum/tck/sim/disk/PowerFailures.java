package io.kvorum.tck.sim.disk;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.volume.Volume;
import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/**
 * Crashes a component on a simulated volume at random steps, also during recovery. The system property {@code kvorum.pageloss.images} sets
 * the number of crashes, and {@code kvorum.pageloss.seed} the first seed.
 */
@Experimental
public final class PowerFailures {
    private static final int CRASHES_PER_SEED = 5;
    private static final List<CrashLoss> LOSSES =
            List.of(CrashLoss.RANDOM, CrashLoss.RANDOM, CrashLoss.ALL_UNSYNCED, CrashLoss.NOTHING);

    private final Simulation simulation;
    private final RandomGenerator random;
    private final SimulatedDisk disk;
    private int stepsLeft;

    /** Uses a component, and remembers across crashes what it has acknowledged. */
    public interface Workload {
        /** Opens the component in the runtime's directory and checks what it recovered. The result is run repeatedly until the crash. */
        Runnable recover(SimulatedRuntime runtime, Volume volume);
    }

    private PowerFailures(long seed) {
        simulation = new Simulation(new SplittableRandom(seed).nextLong());
        random = simulation.random("crashes");
        disk = new SimulatedDisk(simulation.random("disk"));
    }

    /** Runs a new workload for each seed; throws an {@link AssertionError} that names the first failing seed. */
    public static void check(LongFunction<Workload> workloads) {
        long first = Long.getLong("kvorum.pageloss.seed", 1);
        int crashes = Integer.getInteger("kvorum.pageloss.images", 100);
        for (long seed = first; (seed - first) * CRASHES_PER_SEED < crashes; seed++) {
            try {
                new PowerFailures(seed).run(workloads.apply(seed));
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        "failed under simulated power failures with -Dkvorum.pageloss.seed=" + seed
                                + "; check for a missing sync: " + failure,
                        failure);
            }
        }
    }

    /** Runs the simulation until the stage completes; throws if the stage fails or a crash prevents it. */
    public static void await(SimulatedRuntime runtime, CompletionStage<Void> stage) {
        if (!runtime.simulation().runUntil(stage.toCompletableFuture()::isDone, Duration.ofMinutes(1))) {
            throw new IllegalStateException("the stage did not complete on the runtime's lanes");
        }
        stage.toCompletableFuture().join();
    }

    private void run(Workload workload) {
        for (int crash = 0; crash < CRASHES_PER_SEED; crash++) {
            SimulatedRuntime runtime = runtime(crash);
            stepsLeft = random.nextInt(random.nextInt(3) == 0 ? 12 : 250);
            disk.observe(new DiskObserver() {
                @Override
                public void before(DiskStep step) {
                    // Otherwise most crashes would hit long runs of writes, such as preallocation.
                    if (step.kind() != DiskStep.Kind.WRITE || random.nextInt(16) == 0) {
                        countStep(runtime);
                    }
                }
            });
            try {
                Runnable operation = workload.recover(runtime, disk.volume());
                while (stepsLeft >= 0) {
                    operation.run();
                    simulation.runFor(Duration.ofMillis(50));
                    countStep(runtime);
                }
            } catch (RuntimeException | SimulatedCrash failure) {
                if (stepsLeft >= 0) {
                    throw failure;
                }
            }
        }
        disk.observe(new DiskObserver() {});
        workload.recover(runtime(CRASHES_PER_SEED), disk.volume());
    }

    private SimulatedRuntime runtime(int start) {
        return new SimulatedRuntime(simulation, "start " + start, Path.of("simulated"));
    }

    private void countStep(SimulatedRuntime runtime) {
        if (stepsLeft-- == 0) {
            runtime.crash();
            disk.crash(LOSSES.get(random.nextInt(LOSSES.size())));
        }
    }
}

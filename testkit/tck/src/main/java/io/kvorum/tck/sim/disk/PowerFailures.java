package io.kvorum.tck.sim.disk;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.volume.Volume;
import io.kvorum.tck.Violation;
import io.kvorum.tck.search.Progress;
import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Crashes a component on a simulated volume at random steps, also during recovery. The system property {@code kvorum.pageloss.images} sets
 * the number of crashes, and {@code kvorum.pageloss.seed} the first seed. Experimental until a third-party plug-in's tests use it.
 */
@Experimental
public final class PowerFailures {
    private static final int CRASHES_PER_SEED = 5;
    private static final int DROPPED_SHOWN = 8;
    private static final List<CrashLoss> LOSSES =
            List.of(CrashLoss.RANDOM, CrashLoss.RANDOM, CrashLoss.ALL_UNSYNCED, CrashLoss.NOTHING);

    private final Simulation simulation;
    private final RandomGenerator random;
    final SimulatedDisk disk;
    private final Deque<String> crashes = new ArrayDeque<>();
    private int starts;
    private int stepsLeft;

    /** Uses a component, and remembers across crashes what it has acknowledged. */
    public interface Workload {
        /** Opens the component in the runtime's directory and checks what it recovered. The result is run repeatedly until the crash. */
        Runnable recover(SimulatedRuntime runtime, Volume volume);
    }

    PowerFailures(long seed, Function<RandomGenerator, SimulatedDisk> disks) {
        simulation = new Simulation(new SplittableRandom(seed).nextLong());
        random = simulation.random("crashes");
        disk = disks.apply(simulation.random("disk"));
    }

    /** Runs a new workload for each seed; throws an {@link AssertionError} that names the first failing seed. */
    public static void check(LongFunction<Workload> workloads) {
        check(workloads, 100);
    }

    /** Returns the number of crashes. */
    static int check(LongFunction<Workload> workloads, int defaultCrashes) {
        int crashes = Integer.getInteger("kvorum.pageloss.images", defaultCrashes);
        Progress progress = new Progress();
        for (int done = 0; done < crashes; done += CRASHES_PER_SEED) {
            progress.starting("random crash", done, crashes);
            long seed = firstSeed() + done / CRASHES_PER_SEED;
            PowerFailures failures = new PowerFailures(seed, SimulatedDisk::new);
            failures.explaining(seed, () -> failures.run(workloads.apply(seed), CRASHES_PER_SEED));
        }
        return crashes;
    }

    static long firstSeed() {
        return Long.getLong("kvorum.pageloss.seed", 1);
    }

    /** Adds what the crashes dropped to a failure that does not say so yet. */
    void explaining(long seed, Runnable steps) {
        String repeat = "\nTo repeat this: -Dkvorum.pageloss.seed=" + seed;
        try {
            steps.run();
        } catch (RuntimeException | AssertionError failure) {
            if (failure instanceof Violation explained && explained.facts().endsWith(repeat)) {
                throw explained;
            }
            String history = crashes.isEmpty()
                    ? "\nThe simulated volume had not crashed yet."
                    : "\nThe simulated crashes before that, the last one first:" + String.join("", crashes);
            throw Violation.of(failure, history + repeat);
        }
    }

    /** Runs the simulation until the stage completes; throws if the stage fails or a crash prevents it. */
    public static void await(SimulatedRuntime runtime, CompletionStage<Void> stage) {
        if (!runtime.simulation().runUntil(stage.toCompletableFuture()::isDone, Duration.ofMinutes(10))) {
            throw new IllegalStateException("the stage did not complete on the runtime's lanes");
        }
        stage.toCompletableFuture().join();
    }

    void run(Workload workload, int crashCount) {
        for (int crash = 0; crash < crashCount; crash++) {
            SimulatedRuntime runtime = start();
            stepsLeft = random.nextInt(random.nextInt(3) == 0 ? 12 : 250);
            disk.observe(new DiskObserver() {
                @Override
                public void before(DiskStep step) {
                    // Otherwise most crashes would hit long runs of writes, such as preallocation.
                    if (step.kind() != DiskStep.Kind.WRITE || random.nextInt(16) == 0) {
                        countStep(runtime, "before " + step.kind() + " " + step.path());
                    }
                }
            });
            try {
                Runnable operation = workload.recover(runtime, disk.volume());
                while (stepsLeft >= 0) {
                    operation.run();
                    runLanes();
                    countStep(runtime, "between two calls");
                }
            } catch (RuntimeException | SimulatedCrash failure) {
                if (stepsLeft >= 0) {
                    throw failure;
                }
            }
        }
        disk.observe(new DiskObserver() {});
        workload.recover(start(), disk.volume());
    }

    /** After every third start, background work lags behind up to eight operations. */
    SimulatedRuntime start() {
        SimulatedRuntime runtime = new SimulatedRuntime(simulation, "start " + starts++, Path.of("simulated"));
        RandomGenerator lanes = runtime.random("lane delays");
        for (LaneKind kind : lanes.nextInt(3) == 0 ? LaneKind.values() : new LaneKind[0]) {
            runtime.setLaneDelay(kind, Duration.ofMillis(lanes.nextInt(400)));
        }
        return runtime;
    }

    void runLanes() {
        simulation.runFor(Duration.ofMillis(50));
    }

    private void countStep(SimulatedRuntime runtime, String moment) {
        if (stepsLeft-- == 0) {
            runtime.crash();
            crash(moment);
        }
    }

    CrashLoss crash(String moment) {
        CrashLoss loss = LOSSES.get(random.nextInt(LOSSES.size()));
        disk.crash(loss);
        List<String> dropped = disk.tree.dropped.stream().distinct().toList();
        crashes.addFirst("\n  " + (loss == CrashLoss.NOTHING ? "a kill " : "a power failure ") + moment + " dropped"
                + (dropped.isEmpty() ? " nothing" : "")
                + dropped.stream()
                        .limit(DROPPED_SHOWN)
                        .map(one -> "\n    " + one)
                        .collect(Collectors.joining())
                + (dropped.size() > DROPPED_SHOWN ? "\n    and more" : ""));
        return loss;
    }
}

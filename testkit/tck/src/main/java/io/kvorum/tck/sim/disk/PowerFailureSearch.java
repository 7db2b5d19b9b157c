package io.kvorum.tck.sim.disk;

import static org.junit.jupiter.api.Assumptions.abort;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.tck.search.Effort;
import io.kvorum.tck.search.Progress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.regex.Pattern;

/**
 * Crashes a plug-in at every step that follows the creation, rename or deletion of a file, and then at random steps. Those changes may
 * need much data, so the first phase crashes copies of the disk while the plug-in continues on the original.
 * Experimental until a third-party plug-in's tests use it.
 */
@Experimental
public final class PowerFailureSearch {
    private static final Pattern NUMBER = Pattern.compile("\\p{XDigit}*\\d\\p{XDigit}*");
    /** The settings that may decide when a new file begins. */
    private static final Pattern FILE_SETTING = Pattern.compile(
            "(?!.*(cache|record-bytes|value-bytes)).*(segment|file|roll|journal|log|wal|table|buffer|chunk|size).*");

    private static final int STEPS_AFTER_A_CHANGE = 10;
    /** No further seed begins when the recoveries have had to read this much. */
    private static final long COPIED_BYTES_MAX = 12L << 30;

    private final Effort effort = new Effort();
    /** The full search fills more than two segments of 64 MiB. */
    private final long reach = (5L + effort.scale(155)) << 20;
    /** By the type of the change, such as {@code CREATE segment-#}. */
    private final Map<String, Integer> crashes = new TreeMap<>();

    private long copiedBytes;
    private boolean secondFile;

    /** A workload that can fill files, and whose expectations can be copied. */
    public interface Workload extends PowerFailures.Workload {
        /** Runs an operation that writes much data, and returns about how many bytes; at least 1. */
        long grow();

        /** A workload that expects what this one expects now, and continues with another seed. */
        Workload copy(long seed);
    }

    /** Runs the search, and throws an {@link AssertionError} for the first failing seed. */
    public PowerFailureSearch(LongFunction<Workload> workloads) {
        Progress progress = new Progress();
        int seeds = 1 + effort.scale(7);
        for (int i = 0; i < seeds && copiedBytes < COPIED_BYTES_MAX; i++) {
            progress.starting("crashes at changes of files, seed", i, seeds);
            long seed = PowerFailures.firstSeed() + i;
            new Run(seed, workloads.apply(seed)).run();
        }
        int atRandom = PowerFailures.check(workloads::apply, Math.max(80, effort.scale(600)));
        System.out.println("The plug-in recovered from " + atRandom
                + " simulated crashes at random, and from these after a change of a file: " + crashes);
    }

    private final class Run implements DiskObserver {
        private final long seed;
        private final Workload workload;
        private final PowerFailures original;
        private final SplittableRandom random;
        private final Map<String, Integer> occurrences = new HashMap<>();
        private final Map<String, Path> firstFiles = new HashMap<>();
        /** They wait until the plug-in's call has returned, because instances may share static state. */
        private final Deque<Runnable> recoveries = new ArrayDeque<>();

        private String change = "";
        private int stepsLeft;

        Run(long seed, Workload workload) {
            this.seed = seed;
            this.workload = workload;
            original = new PowerFailures(seed, SimulatedDisk::new);
            random = new SplittableRandom(seed);
        }

        void run() {
            original.disk.observe(this);
            original.explaining(seed, () -> {
                Runnable operation = workload.recover(original.start(), original.disk.volume());
                // The random crashes cover the first start, whose changes must not use up those that count.
                recoveries.clear();
                occurrences.clear();
                stepsLeft = 0;
                for (long done = 0, written = 0; written < reach; done++) {
                    if (done < 20) {
                        operation.run();
                    } else {
                        written += workload.grow();
                    }
                    original.runLanes();
                    countStep("between two calls");
                    while (!recoveries.isEmpty()) {
                        recoveries.remove().run();
                    }
                }
            });
        }

        @Override
        public void before(DiskStep step) {
            if (List.of(DiskStep.Kind.CREATE, DiskStep.Kind.RENAME, DiskStep.Kind.DELETE)
                    .contains(step.kind())) {
                String type = step.kind() + " "
                        + NUMBER.matcher(String.valueOf(step.path().getFileName()))
                                .replaceAll("#");
                secondFile |=
                        !firstFiles.computeIfAbsent(type, absent -> step.path()).equals(step.path());
                // Frequent changes must leave time for the rare ones. The limit is for names that never repeat.
                if (occurrences.merge(type, 1, Integer::sum) <= 1 + effort.scale(2) && occurrences.size() <= 20) {
                    change = type;
                    stepsLeft = STEPS_AFTER_A_CHANGE;
                }
            }
            if (step.kind() != DiskStep.Kind.WRITE) {
                countStep("before " + step.kind() + " " + step.path());
            }
        }

        private void countStep(String moment) {
            for (int copies = 0; stepsLeft > 0 && copies <= effort.scale(1); copies++) {
                long copySeed = random.nextLong();
                PowerFailures copy = new PowerFailures(copySeed, original.disk::copy);
                Workload expectation = workload.copy(copySeed);
                String type = change;
                recoveries.add(() -> copy.explaining(seed, () -> {
                    crashes.merge(type, 1, Integer::sum);
                    copiedBytes += copy.disk.used();
                    // What a kill leaves shows only in the next power failure.
                    boolean again = copy.crash(moment) == CrashLoss.NOTHING || random.nextInt(4) == 0;
                    copy.run(expectation, again ? 1 : 0);
                }));
            }
            stepsLeft--;
        }
    }

    /**
     * Warns if the plug-in never began a second file, and skips the calling test if a setting is large enough to be the reason.
     *
     * @param rules those that were not tested in that case
     * @param hasSegments whether the plug-in is known to have several files, even if no setting shows it
     */
    public void assumeSecondFile(String rules, List<ConfigKey<?>> keys, Config config, boolean hasSegments) {
        if (secondFile) {
            return;
        }
        List<String> settings = keys.stream()
                .filter(key -> config.get(key) instanceof Number size && size.longValue() >= reach / 2)
                .map(ConfigKey::name)
                .filter(FILE_SETTING.asMatchPredicate())
                .toList();
        boolean certain = hasSegments || !settings.isEmpty();
        String reason = (certain ? "" : "If the plug-in has segments, ") + rules
                + " were not tested across files: no second file began while " + (reach >> 20)
                + " MiB were written. In config(), lower "
                + (settings.isEmpty() ? "the size of a segment" : String.join(" or ", settings));
        System.out.println("WARNING: " + reason);
        // A shortened search is not expected to reach everything.
        if (certain && effort.scale(1) > 0) {
            abort(reason);
        }
    }
}

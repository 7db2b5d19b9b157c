package io.kvorum.benchmarks.report;

import static com.google.common.base.Preconditions.checkArgument;

import io.kvorum.benchmarks.report.TestResult.Status;
import io.kvorum.benchmarks.report.model.Check;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.report.model.Section.Failure;
import io.kvorum.benchmarks.report.model.Section.Gap;
import io.kvorum.benchmarks.report.model.Subject;
import io.kvorum.benchmarks.result.Table;
import io.kvorum.simulation.ClusterRun;
import io.kvorum.simulation.Coverage;
import io.kvorum.simulation.SimulationSettings;
import io.kvorum.simulation.Situation;
import io.kvorum.simulation.fuzz.ProtocolFuzzer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Reports the seeds of the project's {@code *SimulationTest} classes, which Maven has just run, and simulates a cluster of its consensus. */
record SimulationCheck(Project project, Options options) implements Check {
    private static final int CONCLUSIVE_SEEDS = 20;

    static final class Options {
        /** The Maven property of this name, which also applies to the project's tests. */
        @Option(names = "--seeds", hidden = true)
        int seeds = CONCLUSIVE_SEEDS;

        @Option(
                names = "--first-seed",
                description = "The first seed of the simulated cluster. Default: ${DEFAULT-VALUE}.")
        long firstSeed = 1;
    }

    @Override
    public String name() {
        return "simulation";
    }

    @Override
    public void configure() {
        checkArgument(options.seeds >= 1, "-Dseeds must be at least 1");
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) {
        List<Gap> gaps = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        List<TestResult> runs = new ArrayList<>();
        Table table = Table.of("Seeds", "test", "passed", "failed");
        for (SimulatedConsensus consensus : SimulatedConsensus.of(project, subject, gaps)) {
            Coverage coverage = new Coverage();
            Optional<Failure> fuzzed = fuzz(consensus, subject, runs, table, gaps, progress);
            fuzzed.or(() -> simulate(consensus, subject, runs, coverage, progress))
                    .ifPresent(failures::add);
            if (failures.isEmpty() && options.seeds >= CONCLUSIVE_SEEDS) {
                addMissed("simulated cluster", coverage, gaps);
            }
        }
        for (TestResult test :
                project.tests().stream().filter(TestResult::isSimulation).toList()) {
            if (test.status() == Status.SKIPPED) {
                gaps.add(test.gap());
            } else {
                runs.add(test);
            }
            if (test.status() == Status.FAILED) {
                failures.add(failure(test));
            }
        }
        if (runs.stream().allMatch(run -> run.seed().isEmpty())) {
            gaps.add(new Gap("No class named *SimulationTest ran a seed through Seeds.tests."));
        }
        for (String test : runs.stream().map(TestResult::selector).distinct().toList()) {
            List<String> passed = seeds(runs, test, Status.PASSED);
            table.add(test, String.join(" ", passed), String.join(" ", seeds(runs, test, Status.FAILED)));
            if (failures.isEmpty() && !passed.isEmpty() && passed.size() < CONCLUSIVE_SEEDS) {
                gaps.add(new Gap(
                        "Too few seeds: " + test + " ran " + passed.size() + ", and a verdict needs " + CONCLUSIVE_SEEDS
                                + ".",
                        true));
            }
        }
        return new Section(
                (runs.size() - failures.size()) + " of " + runs.size() + " simulated runs passed.",
                gaps,
                failures,
                List.of(table));
    }

    /** Does nothing for a consensus that does not use the replication library. Fewer seeds of the cluster shorten this search too. */
    private Optional<Failure> fuzz(
            SimulatedConsensus consensus,
            Subject subject,
            List<TestResult> runs,
            Table table,
            List<Gap> gaps,
            Consumer<String> progress) {
        Optional<ProtocolFuzzer> fuzzer = consensus.fuzzer();
        if (fuzzer.isEmpty()) {
            return Optional.empty();
        }
        String name = consensus.candidate().name() + " in the fuzzer";
        long seeds = (long) ProtocolFuzzer.DEFAULT_SEEDS * options.seeds / CONCLUSIVE_SEEDS;
        progress.accept(name + ", " + seeds + " seeds");
        ProtocolFuzzer.Result result = fuzzer.get().search(options.firstSeed, seeds);
        long last = options.firstSeed + result.seeds() - 1;
        if (result.failure().isEmpty()) {
            table.add(name, options.firstSeed + "-" + last, "");
            addMissed("fuzzer", result.coverage(), gaps);
        } else {
            runs.add(new TestResult(name, "", "" + last, Status.FAILED, "", ""));
        }
        return result.failure()
                .map(failure -> new Failure(
                        name + " fails with seed " + last + ": " + failure.violation(),
                        failure.trace(),
                        subject.replayCommand(this, "--first-seed=" + last),
                        failure.diagram()));
    }

    private static void addMissed(String search, Coverage coverage, List<Gap> gaps) {
        for (Situation missed : Situation.missedBy(coverage)) {
            gaps.add(new Gap("The " + search + " never reached these: " + missed.description() + ". Raise -Dseeds."));
        }
    }

    /** Adds a run for each seed, up to the first one that fails. */
    private Optional<Failure> simulate(
            SimulatedConsensus consensus,
            Subject subject,
            List<TestResult> runs,
            Coverage coverage,
            Consumer<String> progress) {
        SimulationSettings settings =
                SimulationSettings.of(consensus.members(), consensus.parts(SimulatedConsensus.SHORT_LOG));

        String name = consensus.candidate().name() + " on " + consensus.members() + " members";
        for (long seed = options.firstSeed; seed < options.firstSeed + options.seeds; seed++) {
            progress.accept(name + ", seed " + seed);
            ClusterRun.Result result = new ClusterRun(seed, settings).run();
            coverage.addAll(result.coverage());
            if (!result.violations().isEmpty()) {
                progress.accept("minimising the faults of seed " + seed);
                result = ClusterRun.minimise(seed, settings, result);
            }
            List<String> violations = result.violations();
            runs.add(new TestResult(name, "", "" + seed, violations.isEmpty() ? Status.PASSED : Status.FAILED, "", ""));
            if (!violations.isEmpty()) {
                return Optional.of(new Failure(
                        name + " fails with seed " + seed + ": " + violations.get(0),
                        String.join("\n", violations) + "\n\n" + result.trace(),
                        subject.replayCommand(this, "--first-seed=" + seed),
                        result.diagram().orElse("")));
            }
        }
        return Optional.empty();
    }

    private static Failure failure(TestResult run) {
        return run.seed().isEmpty()
                ? run.failure(run.selector() + " fails.", "")
                : run.failure(run.selector() + " fails with seed " + run.seed() + ".", "-Dseed=" + run.seed());
    }

    private static List<String> seeds(List<TestResult> runs, String test, Status status) {
        return runs.stream()
                .filter(run -> run.selector().equals(test) && run.status() == status)
                .map(TestResult::seed)
                .filter(seed -> !seed.isEmpty())
                .distinct()
                .toList();
    }
}

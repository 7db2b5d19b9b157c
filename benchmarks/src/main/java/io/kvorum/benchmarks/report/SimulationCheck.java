package io.kvorum.benchmarks.report;

import io.kvorum.benchmarks.check.Check;
import io.kvorum.benchmarks.check.Section;
import io.kvorum.benchmarks.check.Section.Failure;
import io.kvorum.benchmarks.check.Subject;
import io.kvorum.benchmarks.check.Table;
import io.kvorum.benchmarks.report.TestResult.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reports the seeds of the project's {@code *SimulationTest} classes, which Maven has just run. */
record SimulationCheck(Path testReports) implements Check {
    @Override
    public String name() {
        return "simulation";
    }

    @Override
    public String title() {
        return "Simulation";
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) throws IOException {
        List<TestResult> runs = TestResult.readAll(testReports).stream()
                .filter(test -> test.isSimulation() && test.status() != Status.SKIPPED)
                .toList();
        if (runs.isEmpty()) {
            return Section.notRun(testReports + " has no results of a class named *SimulationTest.");
        }
        List<Failure> failures = runs.stream()
                .filter(run -> run.status() == Status.FAILED)
                .map(SimulationCheck::failure)
                .toList();
        List<List<Table.Cell>> rows = runs.stream()
                .map(TestResult::selector)
                .distinct()
                .map(test -> Table.row(test, seeds(runs, test, Status.PASSED), seeds(runs, test, Status.FAILED)))
                .toList();
        return new Section(
                (runs.size() - failures.size()) + " of " + runs.size() + " simulated runs passed.",
                true,
                failures,
                List.of(new Table("Seeds", List.of("test", "passed", "failed"), rows)));
    }

    private static Failure failure(TestResult run) {
        return run.seed().isEmpty()
                ? run.failure(run.selector() + " fails.", "")
                : run.failure(run.selector() + " fails with seed " + run.seed() + ".", "-Dseed=" + run.seed());
    }

    private static String seeds(List<TestResult> runs, String test, Status status) {
        return runs.stream()
                .filter(run -> run.selector().equals(test) && run.status() == status)
                .map(TestResult::seed)
                .collect(Collectors.joining(" "));
    }
}

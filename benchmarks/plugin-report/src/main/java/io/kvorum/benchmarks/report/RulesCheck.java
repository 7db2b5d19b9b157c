package io.kvorum.benchmarks.report;

import io.kvorum.benchmarks.report.TestResult.Status;
import io.kvorum.benchmarks.report.model.Check;
import io.kvorum.benchmarks.report.model.Configuration;
import io.kvorum.benchmarks.report.model.Section;
import io.kvorum.benchmarks.report.model.Section.Failure;
import io.kvorum.benchmarks.report.model.Section.Gap;
import io.kvorum.benchmarks.report.model.Subject;
import io.kvorum.benchmarks.result.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reports each rule of the extension point with the results of its contract tests: those that Maven has just run, and the {@link ClusterContract}. */
record RulesCheck(Project project) implements Check {
    @Override
    public String name() {
        return "rules";
    }

    @Override
    public String title() {
        return "Contract rules";
    }

    @Override
    public Section run(Subject subject, Consumer<String> progress) throws IOException {
        List<TestResult> tests = new ArrayList<>(project.tests());
        tests.removeIf(TestResult::isSimulation);
        List<Gap> gaps = project.contractGaps(subject);
        List<Failure> failures = new ArrayList<>();
        with(Status.FAILED, tests).forEach(test -> failures.add(test.failure(describe(test), "")));
        String settings = " The project's own tests use the settings in their code.";
        for (SimulatedConsensus consensus : SimulatedConsensus.of(project, subject, gaps)) {
            progress.accept(consensus.candidate().name() + ": cluster contract");
            List<TestResult> results = ClusterContract.run(consensus);
            with(Status.FAILED, results)
                    .forEach(test ->
                            failures.add(new Failure(describe(test), test.trace(), subject.replayCommand(this, ""))));
            tests.addAll(results);
            settings += " The cluster contract ran on three members, with the "
                    + (consensus.members() == Configuration.CLUSTER_MEMBERS ? "given" : "default") + " settings.";
        }
        tests.stream().filter(TestResult::isUntested).forEach(test -> gaps.add(test.gap()));
        Set<String> extensionPoints = tests.stream()
                .flatMap(test -> test.rules().stream())
                .map(RulesCheck::prefix)
                .collect(Collectors.toSet());
        Table table = Table.of("Rules", "rule", "requirement", "tests");
        List<String> untested = new ArrayList<>();
        List<String> partlyTested = new ArrayList<>();
        for (String line : Report.resource("rules.txt").lines().toList()) {
            String[] fields = line.split(" \\| ");
            String rule = fields[0];
            if (extensionPoints.contains(prefix(rule))) {
                List<TestResult> ofRule = tests.stream()
                        .filter(test -> test.rules().contains(rule))
                        .toList();
                table.add(rule, fields[1], results(ofRule));
                if (with(Status.SKIPPED, ofRule).size() == ofRule.size()) {
                    untested.add(rule);
                } else if (!with(Status.SKIPPED, ofRule).isEmpty()) {
                    partlyTested.add(rule);
                }
            }
        }

        Table skipped = Table.of("Skipped tests", "test", "reason");
        with(Status.SKIPPED, tests).forEach(test -> skipped.add(test.method(), test.skipReason()));
        return new Section(
                "Tests: " + results(tests) + "." + listed("Rules that were not tested", untested)
                        + listed("Rules with skipped tests", partlyTested) + settings,
                gaps,
                failures,
                List.of(table, skipped));
    }

    private static String describe(TestResult test) {
        return test.firstLine() + " (" + test.selector() + ")";
    }

    private static String listed(String heading, List<String> rules) {
        return rules.isEmpty() ? "" : " " + heading + ": " + String.join(", ", rules) + ".";
    }

    private static String prefix(String rule) {
        return rule.split("-")[0];
    }

    private static List<TestResult> with(Status status, List<TestResult> tests) {
        return tests.stream().filter(test -> test.status() == status).toList();
    }

    private static String results(List<TestResult> tests) {
        List<String> counts = new ArrayList<>();
        for (Status status : List.of(Status.FAILED, Status.PASSED, Status.SKIPPED)) {
            int count = with(status, tests).size();
            if (count > 0) {
                counts.add(count + " " + Report.word(status));
            }
        }
        return counts.isEmpty() ? "none" : String.join(", ", counts);
    }
}

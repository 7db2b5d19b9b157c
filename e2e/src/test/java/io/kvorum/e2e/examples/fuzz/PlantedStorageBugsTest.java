package io.kvorum.e2e.examples.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.kvorum.tck.Violation;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/**
 * The contract kit finds each {@link PlantedBug}, and blames the right rule. With {@code -Dkvorum.planted.fromStart=true}, each search
 * is the default one, as in a generated project. {@code -Dkvorum.planted.only=REGEX} selects bugs by name.
 */
@Tag("deep")
final class PlantedStorageBugsTest {
    @TempDir
    Path classes;

    static Stream<PlantedBug> bugs() {
        String only = System.getProperty("kvorum.planted.only", "");
        return Stream.concat(PlantedBug.ALL.stream(), UsageBugs.ALL.stream())
                .filter(bug -> bug.toString().matches(".*(" + only + ").*"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void theSearchBlamesTheRightRule(PlantedBug bug) throws Exception {
        List<String> failures =
                failures(bug, bug.rule().equals("STO-16") ? ".*sto16.*" : ".*theSearchFindsNoViolation.*");

        System.out.println(bug + "\n" + failures);
        assertThat(failures).singleElement().asString().contains(bug.rule() + " does not hold");
        // Leaks and statistics have no steps.
        if (!List.of("STO-15", "STO-16", "WAL-12").contains(bug.rule())) {
            assertThat(failures.get(0)).contains("-Dkvorum.search.seed=");
        }
    }

    static Stream<VolumeBugs.Case> volumeBugs() {
        String only = System.getProperty("kvorum.planted.only", "");
        return VolumeBugs.ALL.stream().filter(bug -> bug.toString().matches(".*(" + only + ").*"));
    }

    @ParameterizedTest
    @MethodSource("volumeBugs")
    void aFailureShowsTheFactsAndThenTheRuleThatTheyDecide(VolumeBugs.Case planted) throws Exception {
        List<String> failures = failures(planted.bug(), planted.tests());
        System.out.println(planted + "\n" + failures);

        String verdict = "(" + planted.bug().rule().replace(Violation.NO_RULE, "These facts do not decide") + ")";
        assertThat(failures)
                .singleElement()
                .asString()
                .matches("(?s).*" + planted.facts() + ".*\n" + verdict + "[^\n]*");
    }

    @Test
    void segmentsThatAreOutOfReachAreReportedAsNotTested() throws Exception {
        Events tests = run(VolumeBugs.log("WAL-2", 512, "correct"), ".*PowerFailures.*");

        assertThat(messages(tests.failed())).isEmpty();
        assertThat(messages(tests.aborted()))
                .singleElement()
                .asString()
                .startsWith("WAL-2 and WAL-9 were not tested")
                .endsWith("lower segment-bytes");
    }

    @Test
    void aLazySnapshotFailsTheTestsOfNoOtherRule() throws Exception {
        assertThat(failures(PlantedBug.LAZY_SNAPSHOT, "required_sto(5|6|10)_(?!theSearch).*"))
                .singleElement()
                .asString()
                .startsWith("STO-5 does not hold");
    }

    @Test
    void aBugThatNeedsNoThreadsIsShownWithoutThem() throws Exception {
        PlantedBug bug = PlantedBug.wholeFile("STO-5", PlantedBug.FULL, "a snapshot is not frozen")
                .edit("WholeFileStorage", "frozen = true;", "");

        assertThat(failures(bug, ".*theSearchFindsNoViolation.*"))
                .singleElement()
                .asString()
                .contains("STO-5 does not hold")
                .doesNotContain("Race[", "concurrent reader");
    }

    private List<String> failures(PlantedBug bug, String tests) throws Exception {
        return messages(run(bug, tests).failed());
    }

    private static List<String> messages(Events events) {
        return events.map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result ->
                        String.valueOf(result.getThrowable().orElseThrow().getMessage()))
                .toList();
    }

    private Events run(PlantedBug bug, String tests) throws Exception {
        Class<?> contract = bug.mutant().load(classes).loadClass(bug.contract());
        PostDiscoveryFilter selected = test ->
                FilterResult.includedIf(!test.isTest() || test.getDisplayName().matches(tests));
        Properties original = (Properties) System.getProperties().clone();
        try {
            // The kit's child processes need the bug too.
            System.setProperty("java.class.path", classes + File.pathSeparator + System.getProperty("java.class.path"));
            if (bug.seed() == PlantedBug.FULL || Boolean.getBoolean("kvorum.planted.fromStart")) {
                System.clearProperty("kvorum.search.seed");
                System.clearProperty("kvorum.search.seeds");
            } else {
                System.setProperty("kvorum.search.seed", "" + bug.seed());
                // A kill does not repeat exactly, so it may take further seeds.
                System.setProperty("kvorum.search.seeds", "10");
            }
            return EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(contract))
                    .filters(selected)
                    .execute()
                    .allEvents();
        } finally {
            System.setProperties(original);
        }
    }
}

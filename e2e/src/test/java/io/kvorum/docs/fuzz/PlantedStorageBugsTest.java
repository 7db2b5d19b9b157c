package io.kvorum.docs.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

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

/**
 * The contract kit finds each {@link PlantedBug}, and blames the right rule. With {@code -Dkvorum.planted.fromStart=true}, each search
 * starts at seed 1, as in a generated project. {@code -Dkvorum.planted.only=REGEX} selects bugs by name.
 */
@Tag("deep")
final class PlantedStorageBugsTest {
    @TempDir
    Path classes;

    static Stream<PlantedBug> bugs() {
        String only = System.getProperty("kvorum.planted.only", "");
        return PlantedBug.ALL.stream().filter(bug -> bug.toString().matches(".*(" + only + ").*"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void theSearchBlamesTheRightRule(PlantedBug bug) throws Exception {
        List<String> failures = failures(bug, ".*theSearchFindsNoViolation.*");

        System.out.println(bug + "\n" + failures);
        assertThat(failures)
                .singleElement()
                .asString()
                .startsWith(bug.rule() + " does not hold")
                .contains("-Dkvorum.search.seed=");
    }

    @Test
    void aLazySnapshotFailsTheTestsOfNoOtherRule() throws Exception {
        assertThat(failures(PlantedBug.LAZY_SNAPSHOT, "required_sto(5|6|10)_(?!theSearch).*"))
                .singleElement()
                .asString()
                .startsWith("STO-5 does not hold");
    }

    private List<String> failures(PlantedBug bug, String tests) throws Exception {
        Class<?> contract = bug.mutant().load(classes).loadClass(bug.contract());
        PostDiscoveryFilter selected = test ->
                FilterResult.includedIf(!test.isTest() || test.getDisplayName().matches(tests));
        Properties original = (Properties) System.getProperties().clone();
        try {
            // The kit's child processes need the bug too.
            System.setProperty("java.class.path", classes + File.pathSeparator + System.getProperty("java.class.path"));
            System.setProperty(
                    "kvorum.search.seed", "" + (Boolean.getBoolean("kvorum.planted.fromStart") ? 1 : bug.seed()));
            // The default number, without the time limit, which would make the result depend on the machine.
            System.setProperty("kvorum.search.seeds", "84");
            return EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(contract))
                    .filters(selected)
                    .execute()
                    .allEvents()
                    .failed()
                    .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                    .map(result ->
                            String.valueOf(result.getThrowable().orElseThrow().getMessage()))
                    .toList();
        } finally {
            System.setProperties(original);
        }
    }
}

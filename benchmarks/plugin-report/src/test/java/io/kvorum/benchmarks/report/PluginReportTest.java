package io.kvorum.benchmarks.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.kvorum.spi.KvorumPlugin;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the report on recorded test results, with a server that never starts. {@code PluginProjectIT} uses a real one. */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the server is a shell script")
final class PluginReportTest {
    private static final String MINE = "mine=--storage=mine";
    private static final String DAMAGE_TEST = "(name='required_sto8_\\w+')/>";
    private static final String PASSED = Stream.<Class<?>>iterate(
                    SamplePlugin.Contract.class, Objects::nonNull, Class::getSuperclass)
            .flatMap(type -> Stream.of(type.getDeclaredMethods()))
            .map(Method::getName)
            .filter(name -> name.matches("(required|optional)_.*"))
            .sorted()
            .map(name -> "<testcase classname='" + SamplePlugin.Contract.class.getName() + "' name='" + name + "'/>")
            .collect(Collectors.joining());

    private final StringWriter console = new StringWriter();

    @TempDir
    Path directory;

    @BeforeEach
    void createProject() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("META-INF/services")).resolve(KvorumPlugin.class.getName()),
                SamplePlugin.class.getName());
        Files.createFile(Files.createDirectories(directory.resolve("io/kvorum/benchmarks/report"))
                .resolve("SamplePlugin.class"));
        Path launcher = Files.writeString(directory.resolve("kvorum"), """
            #!/bin/sh
            case "$*" in
              *--typo*) echo 'kvorum: unknown flag --typo'; exit 2 ;;
              *--print-config) for flag; do echo "${flag#--}  # flag"; done | sed 's/=/: /' ;;
              *) echo "flags: $*"; echo 'kvorum: no such storage'; exit 1 ;;
            esac
            """);
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void checksThatWereLeftOutKeepTheVerdictFromPassing() throws IOException {
        assertThat(report(PASSED, MINE, "--checks=Rules")).isZero();

        assertThat(outcome()).isEqualTo("incomplete");
        assertThat(console.toString())
                .contains("INCOMPLETE", "simulation, protocol, power-cuts, slow-disk, full-disk, performance");
        assertThat(page()).contains("<td>STO-1");
    }

    @ParameterizedTest
    @CsvSource({
        "Assumption failed: the test class provides no way to damage a row, 3",
        "not applicable: says @Disabled, 3",
        "Assumption failed: not applicable: it has no rows, 0"
    })
    void aSkippedRequiredTestIsAGapUnlessTheKitExcusesIt(String reason, int status) throws IOException {
        String results = PASSED.replaceAll(DAMAGE_TEST, "$1><skipped message='" + reason + "'/></testcase>");
        assertThat(report(results, MINE, "--checks=rules")).isEqualTo(status);
        assertThat(page()).contains("Rules that were not tested: STO-8.");
    }

    @Test
    void aSkippedOptionalTestIsOnlyNamed() throws IOException {
        String results = PASSED.replaceFirst("(name='optional_sto12_\\w+')/>", "$1><skipped/></testcase>");
        assertThat(report(results, MINE, "--checks=rules")).isZero();
        assertThat(page()).contains("Rules with skipped tests: STO-12.");
    }

    @Test
    void missingTestResultsAreNotASuccess() throws IOException {
        assertGap("No test class ran the kit's contract for --storage", "", MINE, "--checks=rules");
        assertGap("No test class ran", PASSED.replace("$Contract", ""), MINE, "--checks=rules");
        assertGap(
                "tests of the kit: required_sto8_",
                PASSED.replaceFirst(DAMAGE_TEST, "name='other'/>"),
                MINE,
                "--checks=rules");
        assertGap(
                "tests of the kit: required_sto9_",
                PASSED.replace("$Contract", "$AlteredContract"),
                MINE,
                "--checks=rules");
        assertGap("No class named *SimulationTest", PASSED, MINE, "--checks=rules,simulation");
        String disabled = "<testcase classname='a.MySimulationTest' name='hard'><skipped/></testcase>";
        assertGap("MySimulationTest#hard was skipped", seeds(20) + disabled, MINE, "--checks=simulation");
    }

    @Test
    void anInheritedPropertyCountsForTheClassThatRanIt() throws IOException {
        String results = PASSED.replaceFirst(
                "'[^']*' name='required_sto2_theSearch",
                "'io.kvorum.tck.storage.StorageBackendContract' name='required sto2 theSearch");
        assertThat(results).isNotEqualTo(PASSED);
        assertThat(report(results, MINE, "--checks=rules")).isZero();
    }

    @Test
    void theSettingsMustSelectThePlugin() throws IOException {
        assertGap("No plug-in of this project is selected", PASSED, "mine=--wal=file", "--checks=rules");
        assertGap("No plug-in of this project is selected", PASSED, MINE + " --storage=mapdb", "--checks=rules");
        assertGap("unknown flag --typo", PASSED, MINE + " --typo", "--checks=rules");
        assertThat(console.toString()).doesNotContain("No plug-in");
    }

    @ParameterizedTest
    @CsvSource({"19, incomplete", "20, passed"})
    void tooFewSeedsDoNotPass(int count, String outcome) throws IOException {
        assertThat(report(seeds(count), MINE, "--checks=simulation")).isZero();
        assertThat(console.toString()).contains("simulation: " + outcome);
    }

    @Test
    @Tag("deep")
    void aConsensusThatIsCorrectOnlyAloneFailsWithoutATestOfItsOwn() throws IOException {
        assertThat(report("", "mine=--consensus=tuned --consensus-tuned-local-reads=true", "--checks=rules,simulation"))
                .as("%s", console)
                .isEqualTo(1);
        assertThat(console.toString())
                .contains(
                        "found a fault: rules, simulation.",
                        "CON-5 does not hold",
                        "mine on 3 members fails with seed",
                        "--first-seed=");
        assertThat(page()).contains("<figure><svg").containsPattern("Tests: [12] failed, \\d\\d passed");
    }

    @Test
    void aCorrectConsensusIsSimulatedAndMeasuredButOneMemberIsTooFew() throws IOException {
        Path scenario = Files.writeString(directory.resolve("sites.txt"), "site a 2\nsite b 1\nrtt a b 50 ms\n");
        assertThat(report(
                        "",
                        "mine=--consensus=tuned",
                        "--checks=simulation,protocol",
                        "--seeds=1",
                        "--members=1",
                        "--scenario=" + scenario))
                .as("%s", console)
                .isZero();
        assertThat(page())
                .contains("1 of 1 simulated runs passed", "Too few members", "Beside Raft", "rtt a b 50 ms")
                .doesNotContain("<svg");
    }

    @Test
    void aScenarioMustHaveTheSizeOfTheCheckedCluster() throws IOException {
        Path scenario = Files.writeString(directory.resolve("sites.txt"), "Site A 4");

        assertGap(
                "The scenario has 4 members, but safety is checked on 3",
                "",
                "mine=--consensus=tuned",
                "--checks=protocol",
                "--scenario=" + scenario);
    }

    @Test
    void theJsonKeepsEveryFieldOfTheFirstRelease() throws IOException {
        report(PASSED.replaceAll(DAMAGE_TEST, "$1><failure message='served'/></testcase>"), MINE, "--checks=rules");
        JsonElement earlier = JsonParser.parseString(Report.resource("report-1.json"));
        JsonElement current = JsonParser.parseString(Files.readString(directory.resolve("report.json")));
        assertThat(fields("", current)).containsAll(fields("", earlier).toList());
        assertThat(current.getAsJsonObject().get("format").getAsInt()).isEqualTo(1);
    }

    private static Stream<String> fields(String path, JsonElement value) {
        if (value instanceof JsonObject object) {
            return object.keySet().stream().flatMap(key -> fields(path + "." + key, object.get(key)));
        }
        return value instanceof JsonArray array
                ? array.asList().stream().flatMap(item -> fields(path + "[]", item))
                : Stream.of(path + (value.getAsJsonPrimitive().isString() ? " as text" : ""));
    }

    private static String seeds(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(
                        "<testcase classname='a.MySimulationTest' name='survives'>Simulating seed %d</testcase>"
                                ::formatted)
                .collect(Collectors.joining());
    }

    private void assertGap(String gap, String testCases, String... arguments) throws IOException {
        console.getBuffer().setLength(0);
        assertThat(report(testCases, arguments)).as("%s", console).isEqualTo(3);
        assertThat(console.toString()).contains("INCOMPLETE", gap);
    }

    @Test
    void failuresComeWithTheirReplayCommandsAndStayText() throws IOException {
        String results = """
            <testcase classname='a.MyContractTest' name='required_sto5_isFrozen'><failure message='&lt;script>'/></testcase>
            <testcase classname='a.MySimulationTest' name='survives(Path)[7]'>
              <failure message='lost'/><system-out>Simulating seed 7</system-out>
            </testcase>""";

        assertThat(report(results, "mine=", "--checks=rules,simulation")).isEqualTo(1);

        assertThat(outcome()).isEqualTo("failed");
        assertThat(console.toString())
                .contains(
                        "FAILED: these checks found a fault: rules, simulation.",
                        "mvn test -Dtest='MyContractTest#required_sto5_isFrozen'",
                        "mvn test -Dtest='MySimulationTest#survives' -Dseed=7");
        assertThat(page()).contains("&lt;script&gt;").doesNotContain("<script");
    }

    @Test
    void aCandidateThatDoesNotStartFailsButABaselineMakesTheCheckIncomplete() throws IOException {
        assertThat(report(PASSED, "mine=", "--checks=performance")).isEqualTo(1);
        assertThat(page())
                .contains("mine, workload ycsb", "no such storage", "-Dcompare.options=&#39;--checks=performance ");

        assertThat(report(PASSED, "mine=", "--checks=performance", "--quick", "--workloads=kubernetes"))
                .isEqualTo(1);
        assertThat(page())
                .contains("mine, workload kubernetes", "quick run are not comparable", "--workloads leaves out")
                .containsPattern("Replay: .* --quick");

        assertThat(report(PASSED, "mine=--storage=mine", "--checks=performance"))
                .isEqualTo(3);
        assertThat(page()).contains("the default server failed");
    }

    @Test
    void commonSettingsReachTheBaselineAndAnyCandidateCanBeTheBaseline() throws IOException {
        String common = "--common-settings=--wal=file --row-cache-bytes=0";
        assertThat(report(PASSED, MINE, common, "--checks=performance")).isEqualTo(3);
        assertThat(console.toString())
                .contains("the default server failed")
                .containsPattern("flags: .* --wal=file --row-cache-bytes=0\\R");

        assertThat(report(PASSED, MINE, "other=--wal=chronicle", common, "--baseline=other", "--checks=performance"))
                .isEqualTo(1);
        assertThat(page())
                .contains("other, workload ycsb", "--wal=file --row-cache-bytes=0 --wal=chronicle")
                .containsPattern("Replay: .*--baseline=other .*--common-settings=--wal=file .* other=--wal=chronicle");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mine=               | --checks=power        | is not one of rules, simulation, protocol
        mine=               | --members=0           | --members must be between
        mine=               | --scenario=none.txt   | none.txt
        mine=               | --baseline=other      | 'other' is not one of mine
        mine=               | --cuts=0              | --cuts must be at least 1
        mine=               | --workloads=replay    | --workloads must be among ycsb, kubernetes
        mine=               | --seconds=NaN         | --seconds must be positive
        mine=               | --replay-archive=none | --replay-archive:
        mine=               | mine=--wal=file       | two configurations are named mine
        default=--wal=file  | --rounds=1            | is reserved
        ../mine=            | --rounds=1            | is not NAME=SETTINGS
        """)
    void invalidOptionsAreRefusedBeforeAnyCheck(String configuration, String option, String message)
            throws IOException {
        assertThat(report(PASSED, configuration, option)).isEqualTo(2);

        assertThat(console.toString()).contains(message);
        assertThat(directory.resolve("report.html")).doesNotExist();
    }

    private int report(String testCases, String... arguments) throws IOException {
        Files.writeString(
                directory.resolve("TEST-mine.xml"),
                "<testsuite name='" + SamplePlugin.Contract.class.getName() + "'>" + testCases + "</testsuite>");
        Stream<String> fixed = Stream.of(
                "--launcher=" + directory.resolve("kvorum"),
                "--test-reports=" + directory,
                "--classes=" + directory,
                "--output=" + directory);
        return PluginReport.execute(
                new PrintWriter(console),
                Stream.concat(fixed, Stream.of(arguments)).toArray(String[]::new));
    }

    private String page() throws IOException {
        return Files.readString(directory.resolve("report.html"), UTF_8);
    }

    private String outcome() throws IOException {
        return JsonParser.parseString(Files.readString(directory.resolve("report.json")))
                .getAsJsonObject()
                .get("outcome")
                .getAsString();
    }
}

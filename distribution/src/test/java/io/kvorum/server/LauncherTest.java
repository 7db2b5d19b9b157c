package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code bin/kvorum} passes options to a JVM, which prints them and exits without starting a member. */
@Tag("slow")
final class LauncherTest {
    private static final Path LAUNCHER = Path.of("src/main/launcher/kvorum");
    private static final Path OPTIONS = Path.of("src/main/conf/jvm.options");
    private static final long HEAP_ALIGNMENT_MAX = 32 << 20;
    private static final String TWO_CORES = "-XX:ActiveProcessorCount=2 ";

    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    Path directory;

    private Path home;
    private Path options;

    @BeforeEach
    void install() throws IOException {
        home = directory.toRealPath().resolve("with space");
        Files.copy(LAUNCHER, Files.createDirectories(home.resolve("bin")).resolve("kvorum"));
        Files.copy(LAUNCHER.resolveSibling("shared.sh"), home.resolve("bin/shared.sh"));
        options =
                Files.copy(OPTIONS, Files.createDirectory(home.resolve("conf")).resolve("jvm.options"));
    }

    @Test
    void theJvmOptionsStayFew() throws IOException {
        assertThat(Files.readAllLines(OPTIONS))
                .filteredOn(line -> line.startsWith("-"))
                .hasSizeBetween(1, 22);
    }

    @Test
    void theHeapIsHalfOfTheMemoryUnlessXmxIsSet() throws Exception {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        String flags = launch(0, "");
        long heap = Long.parseLong(flags.replaceFirst("(?s).*-XX:MaxHeapSize=(\\d+).*", "$1"));

        assertThat(heap).as("rounded by the JVM").isCloseTo(memory / 2, within(HEAP_ALIGNMENT_MAX));
        assertThat(launch(0, "-Xmx64m")).contains("-XX:MaxHeapSize=" + (64 << 20));
    }

    @Test
    void theYoungGenerationDoesNotCrowdOutTheOldOneInASmallHeap() throws Exception {
        String fixedSize = "-XX:MaxNewSize=" + (48 << 20);

        assertThat(launch(0, "-Xmx256m")).contains(fixedSize);
        assertThat(launch(0, "-Xmx64m")).doesNotContain(fixedSize);
    }

    @Test
    void theVariableCanChooseAnotherCollector() throws Exception {
        assertThat(launch(0, "-XX:-UseSerialGC -XX:+UseG1GC")).contains("-XX:+UseG1GC", "-XX:-UseSerialGC");
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx1g, G1",
        "-Xmx256m -Xmx1g, G1",
        "-Xms1g -Xmx1g -XX:MaxGCPauseMillis=50, G1",
        "-Xmx1g -Xmx999m, Serial",
        "-XX:MaxHeapSize=128m, Serial",
        "-Xmx1g -XX:ActiveProcessorCount=1, Serial",
        "-Xmx1g -XX:+UseSerialGC, Serial",
        "-Xmx524288k, Serial",
        "-Xmx60000k, Serial",
        "-Xmx134217728, Serial",
        "-Xmx1048576k, G1",
        "-Xmx1073741824, G1",
        "-Xmx256m -XX:+UseG1GC, G1",
        "-Xmx256m -XX:+UseParallelGC, Parallel"
    })
    void theJvmChoosesTheCollectorUnlessTheHeapIsSmall(String javaOptions, String collector) throws Exception {
        assertThat(launch(0, TWO_CORES + javaOptions)).contains("-XX:+Use" + collector + "GC");
    }

    @ParameterizedTest
    @CsvSource({"-Xmx1g, 64", "-Xmx256m, 20", "-Xmx1g -XX:+UseSerialGC, 20", "-Xmx1g -Xms32m, 32"})
    void g1StartsWithALargerHeap(String javaOptions, int mebibytes) throws Exception {
        assertThat(launch(0, TWO_CORES + javaOptions)).contains("InitialHeapSize=" + (mebibytes << 20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xms128m", "-XX:InitialHeapSize=128m"})
    void anInitialHeapSizeMayBeAppendedToTheFile(String line) throws Exception {
        Files.writeString(options, line, StandardOpenOption.APPEND);

        assertThat(launch(0, TWO_CORES + "-Xmx1g")).contains("-XX:+UseG1GC", "InitialHeapSize=" + (128 << 20));
    }

    /** Otherwise nothing would start a marking, and only full collections would free the old generation. */
    @ParameterizedTest
    @ValueSource(strings = {"-XX:+DisableExplicitGC", "-XX:+UseG1GC -XX:-ExplicitGCInvokesConcurrent"})
    void g1StartsItsMarkingIfTheMemberCannot(String javaOptions) throws Exception {
        assertThat(launch(0, TWO_CORES + "-Xmx1g " + javaOptions))
                .contains("-XX:+UseG1GC", "G1HeapRegionSize=" + (4 << 20))
                .doesNotContain("IHOP", "InitiatingHeapOccupancyPercent", "+ExplicitGCInvokesConcurrent");
    }

    @Test
    void theJvmsOwnVariablesMayTuneG1() throws Exception {
        variables.put("JAVA_TOOL_OPTIONS", "-XX:InitiatingHeapOccupancyPercent=35 -XX:G1HeapRegionSize=16m");

        assertThat(launch(0, TWO_CORES + "-Xmx1g"))
                .containsPattern("(Percent|IHOP)=35 ")
                .contains("G1HeapRegionSize=" + (16 << 20));
    }

    @Test
    void aFurtherFileOfOptionsMayChooseACollector() throws Exception {
        Path more = Files.writeString(directory.resolve("more"), "-XX:-UseSerialGC -XX:+UseParallelGC");

        assertThat(launch(0, TWO_CORES + "-Xmx1g @" + more)).contains("-XX:+UseParallelGC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void theJvmsOwnVariablesCountToo(String variable) throws Exception {
        variables.put(variable, "-Xmx1g");
        assertThat(launch(0, TWO_CORES)).contains("-XX:+UseG1GC");
        variables.put(variable, "-XX:+UseSerialGC -Xmx1g");
        assertThat(launch(0, TWO_CORES)).contains("-XX:+UseSerialGC");
        variables.put(variable, "-Xmx512m");
        assertThat(launch(0, TWO_CORES)).contains("-XX:+UseSerialGC");
    }

    @ParameterizedTest
    @CsvSource({
        "\\z, -XX:+UseSerialGC, -XX:+UseSerialGC",
        "\\z, '-Xmx256m\n-XX:+UseParallelGC', -XX:+UseParallelGC",
        "-XX:MaxRAMPercentage=50, -Xmx512m, -XX:+UseSerialGC",
        "MaxNewSize=48m, MaxNewSize=256m, -XX:+UseG1GC"
    })
    void editsOfTheFileHaveTheirEffect(String pattern, String replacement, String expected) throws Exception {
        Files.writeString(
                options,
                Files.readString(OPTIONS).replaceAll(pattern, replacement).replace("\n", "\r\n"));

        assertThat(launch(0, TWO_CORES + "-XX:MaxRAM=2g")).contains(expected);
    }

    /** Some JVMs miss the limit, as this one does. */
    @ParameterizedTest
    @CsvSource({"1024, '', Serial", "1536, -Xmx1g, Serial", "2048, '', G1"})
    void aSmallMemoryLimitSelectsTheSerialCollector(long mebibytes, String heap, String collector) throws Exception {
        limitMemory(mebibytes << 20);

        assertThat(launch(0, TWO_CORES + heap)).contains("-XX:+Use" + collector + "GC");
    }

    @Test
    void theHeapIsHalfOfALimitThatTheJvmMisses() throws Exception {
        limitMemory(512 << 20);
        String half = "-XX:MaxHeapSize=" + (256 << 20);
        boolean mayMiss = OS.LINUX.isCurrentOs() && Runtime.version().feature() < 25;

        assertThat(launch(0, "").contains(half)).isEqualTo(mayMiss);
        assertThat(launch(0, "-Xmx300m")).contains("-XX:MaxHeapSize=" + (300 << 20));
        assertThat(launch(0, "-XX:MaxRAM=1g")).contains("-XX:MaxHeapSize=" + (512 << 20));
        assertThat(launch(0, "-XX:-UseContainerSupport")).doesNotContain(half);
        Path ignore = Files.writeString(directory.resolve("ignore"), "-XX:-UseContainerSupport");
        assertThat(launch(0, "@" + ignore)).doesNotContain(half);
        Path flags = Files.writeString(directory.resolve("flags"), "MaxRAM=1g\n");
        assertThat(launch(0, "-XX:Flags=" + flags)).contains("-XX:MaxHeapSize=" + (512 << 20));
        variables.put("JAVA_TOOL_OPTIONS", "-Downer=ops@example.org");
        assertThat(launch(0, "").contains(half)).isEqualTo(mayMiss);
        variables.put("JAVA_TOOL_OPTIONS", "-XX:MaxRAM=1g");
        assertThat(launch(0, "")).contains("-XX:MaxHeapSize=" + (512 << 20));
        Path file = Files.writeString(directory.resolve("options"), "-XX:MaxRAM=1g");
        variables.put("JAVA_TOOL_OPTIONS", "'-XX:VMOptionsFile=" + file + "'");
        assertThat(launch(0, "")).contains("-XX:MaxHeapSize=" + (512 << 20));
    }

    @Test
    void aLimitAboveTheMachinesMemoryDoesNotEnlargeTheHeap() throws Exception {
        limitMemory(1L << 50);

        assertThat(launch(0, "")).doesNotContain("MaxRAM=" + (1L << 50));
    }

    @Test
    void aVariableSelectsTheCollectorWhateverTheConditions() throws Exception {
        variables.put("KVORUM_COLLECTOR", "g1");
        assertThat(launch(0, "-XX:ActiveProcessorCount=1 -Xms256m -Xmx256m -XX:MaxGCPauseMillis=50"))
                .contains("-XX:+UseG1GC", "MaxGCPauseMillis=50")
                .contains("InitialHeapSize=" + (256 << 20));
        assertThat(launch(0, "-XX:+UseParallelGC")).contains("-XX:+UseParallelGC");
        Files.writeString(options, "-XX:+UseSerialGC\n", StandardOpenOption.APPEND);
        variables.put("JAVA_TOOL_OPTIONS", "-Xms128m");
        assertThat(launch(0, "")).contains("-XX:+UseG1GC", "InitialHeapSize=" + (128 << 20));

        variables.remove("JAVA_TOOL_OPTIONS");
        variables.put("KVORUM_COLLECTOR", "serial");
        assertThat(launch(0, TWO_CORES + "-Xmx1g")).contains("-XX:+UseSerialGC");
        variables.put("KVORUM_COLLECTOR", "zgc");
        assertThat(launch(1, "")).contains("KVORUM_COLLECTOR", "g1 or serial");
    }

    /** With the defaults of the file and the launcher, the JVM would not start, or would ignore the option. */
    @ParameterizedTest
    @CsvSource({
        "g1, KVORUM_JAVA_OPTS, -XX:MaxHeapFreeRatio=20, MaxHeapFreeRatio=20 MinHeapFreeRatio=10",
        "serial, _JAVA_OPTIONS, -XX:MaxHeapFreeRatio=5, MaxHeapFreeRatio=5 MinHeapFreeRatio=2",
        "g1, JAVA_TOOL_OPTIONS, -XX:MinHeapFreeRatio=15 -XX:MaxHeapFreeRatio=20, MaxHeapFreeRatio=20 MinHeapFreeRatio=15",
        "g1, JDK_JAVA_OPTIONS, -XX:MinHeapFreeRatio=50 -XX:MaxHeapFreeRatio=80, MaxHeapFreeRatio=80 MinHeapFreeRatio=50",
        "g1, KVORUM_JAVA_OPTS, -XX:MinHeapFreeRatio=75, MaxHeapFreeRatio=75 MinHeapFreeRatio=75",
        "g1, KVORUM_JAVA_OPTS, -Xmx48m, MaxHeapSize=50331648",
        "g1, KVORUM_JAVA_OPTS, -XX:MinHeapSize=128m, MinHeapSize=134217728",
        "serial, KVORUM_JAVA_OPTS, -XX:InitialHeapSize=16m, InitialHeapSize=16777216",
        "g1, KVORUM_JAVA_OPTS, -XX:MaxRAM=1g -XX:InitialRAMPercentage=25, InitialHeapSize=268435456"
    })
    void theDefaultsGiveWayToTheUsersOptions(String collector, String variable, String given, String flags)
            throws Exception {
        variables.put("KVORUM_COLLECTOR", collector);
        variables.put(variable, given);

        assertThat(launch(0, variables.getOrDefault("KVORUM_JAVA_OPTS", "")).replaceAll(".*Picked up .*", ""))
                .contains(flags.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"@", "-XX:VMOptionsFile="})
    void theDefaultsGiveWayToAFurtherFileOfOptions(String prefix) throws Exception {
        Path more = Files.writeString(directory.resolve("more"), "-XX:+UseG1GC\r\n'-XX:MaxHeapFreeRatio=20'\r\n");

        assertThat(launch(0, "-Xmx256m " + prefix + more)).contains("-XX:+UseG1GC", "MaxHeapFreeRatio=20");
    }

    @Test
    void theMinimumOfFreeHeapIsSetOnlyIfTheMaximumNeedsThat() throws Exception {
        assertThat(launch(0, "-XX:MaxHeapFreeRatio=70")).doesNotContain("MinHeapFreeRatio");

        Files.writeString(options, Files.readString(OPTIONS).replace("FreeRatio=40", "FreeRatio=30"));
        assertThat(launch(0, "")).contains("MaxHeapFreeRatio=30", "MinHeapFreeRatio=15");
    }

    /** The recipe of the manual. */
    @Test
    void theSerialCollectorsYoungGenerationCanBeEnlarged() throws Exception {
        assertThat(launch(0, TWO_CORES + "-Xmx512m -Xms256m -Xmn128m"))
                .contains("-XX:+UseSerialGC", "-XX:NewSize=" + (128 << 20), "-XX:MaxNewSize=" + (128 << 20));
    }

    /** The scripts pose as updates of Java 17 with and without the option. */
    @Test
    void theNativeHeapIsTrimmedIfTheJvmHasTheOption() throws Exception {
        String version = "case $* in *-Xinternalversion) exec echo 'OpenJDK JRE (17.0.1+1)' ;; esac\n";

        wrapJava(version + "echo \"$*\"; exit");
        assertThat(launch(0, "")).contains("-XX:TrimNativeHeapInterval=10000");
        wrapJava("case $* in *Trim*) exit 1 ;; esac\n" + version + "echo \"$*\"; exit");
        assertThat(launch(0, "")).contains("io.kvorum.server.Main");
    }

    /** By default, an allocation fails after three waits for native code, however much of the heap is free. */
    @Test
    void beforeJava22AnAllocationKeepsWaitingForNativeCode() throws Exception {
        String flags = launch(0, TWO_CORES + "-Xmx1g");

        assertThat(flags).contains("-XX:+UseG1GC");
        assertThat(flags.contains("-XX:GCLockerRetryAllocationCount=" + Integer.MAX_VALUE))
                .as(flags)
                .isEqualTo(Runtime.version().feature() < 22);
    }

    @Test
    void anOptionThatIsNotInUtf8IsPassedOn() throws Exception {
        Files.writeString(
                options, "-Dplace=donn\u00e9es\n-Dlast=1\n", StandardCharsets.ISO_8859_1, StandardOpenOption.APPEND);

        assertThat(launch(0, TWO_CORES + "-Xmx1g")).contains("-XX:+UseG1GC", "place = donn", "last = 1");
    }

    @Test
    void otherCommandsKeepTheSerialCollector() throws Exception {
        assertThat(launch(0, TWO_CORES + "-Xmx1g", "restore")).contains("-XX:+UseSerialGC");
    }

    /** By default, the JVM would try a peer's new address only after 30 seconds. */
    @Test
    void addressesAreCachedForOneSecondUnlessAnOptionOverridesThat() throws Exception {
        assertThat(launch(0, "")).contains("sun.net.inetaddr.ttl = 1\n");

        Files.writeString(options, "-Dsun.net.inetaddr.ttl=60");
        assertThat(launch(0, "")).contains("sun.net.inetaddr.ttl = 60\n");
    }

    @Test
    void theFileMayHaveAByteOrderMarkAndWindowsLineEndings() throws Exception {
        Files.writeString(options, "\ufeff-Dfirst=1\r\n\r\n  # -Dcomment=2\r\n  -Dwords=a * b \r\n-Dlast=3");

        assertThat(launch(0, ""))
                .contains("first = 1\n", "words = a * b\n", "last = 3\n", "kvorum.home = " + home + "\n")
                .doesNotContain("comment =");
    }

    @Test
    void linesMayEndWithACarriageReturnAlone() throws Exception {
        Files.writeString(options, "# comment\r-Dfirst=1\r\r-Dlast=2\r");

        assertThat(launch(0, "")).contains("first = 1\n", "last = 2\n");
    }

    @Test
    void theFileMayBeEmpty() throws Exception {
        Files.writeString(options, "");

        assertThat(launch(0, "-Dgiven=1")).contains("given = 1\n");
    }

    @Test
    void aMissingFileIsReported() throws Exception {
        Files.delete(options);

        assertThat(launch(1, "")).startsWith("kvorum: cannot read " + options).hasLineCount(1);
    }

    @Test
    void aLineThatIsNoOptionIsReported() throws Exception {
        Files.writeString(options, "-Xss1m\nXmx1g\n");

        assertThat(launch(1, ""))
                .startsWith("kvorum: " + options + " has a line that is not a JVM option")
                .contains("\"Xmx1g\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
    void utf16IsNamedAsTheCause(String charset) throws Exception {
        Files.writeString(options, "\ufeff# comment\r\n-Xss1m\r\n", Charset.forName(charset));

        assertThat(launch(1, "")).contains(options + " is in UTF-16; save it as UTF-8");
    }

    @Test
    void aSecondOptionOnALineGivesAWarning() throws Exception {
        assertThat(launch(0, "")).doesNotContain("one option per line");

        Files.writeString(options, "-Dfirst=1 -Xss2m\n");
        assertThat(launch(0, "")).contains("one option per line", "first = 1 -Xss2m\n");
    }

    @ParameterizedTest
    @CsvSource({
        "help, false",
        "--version=true, false",
        "-print-config=1, false",
        "--version=false, true",
        "--name=restore, true",
        "--name help, true"
    })
    void onlyAMemberGetsTheJmxOptions(String arguments, boolean isMember) throws Exception {
        String output = launch(0, "-Dcom.sun.management.example=1", arguments.split(" "));

        assertThat(output.contains("com.sun.management.example = 1")).as(output).isEqualTo(isMember);
    }

    private void limitMemory(long bytes) throws IOException {
        Files.writeString(
                home.resolve("bin/shared.sh"),
                "memory_limits() { echo 9999999999999999 /a; echo " + bytes + " /a/b; }",
                StandardOpenOption.APPEND);
    }

    /** Runs these shell commands before each start of Java. */
    private void wrapJava(String commands) throws IOException {
        Path java = Files.writeString(
                Files.createDirectories(directory.resolve("bin")).resolve("java"),
                "#!/bin/sh\n%s\nexec '%s/bin/java' \"$@\"\n".formatted(commands, System.getProperty("java.home")));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        variables.put("JAVA_HOME", directory.toString());
    }

    private String launch(int expectedStatus, String javaOptions, String... arguments) throws Exception {
        Path log = directory.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(
                        "sh", home.resolve("bin/kvorum").toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(variables);
        builder.environment()
                .put(
                        "KVORUM_JAVA_OPTS",
                        javaOptions + " -XX:+PrintCommandLineFlags -XshowSettings:properties -version");
        Process process = builder.start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        String output = Files.readString(log);
        assertThat(process.exitValue()).as(output).isEqualTo(expectedStatus);
        return output;
    }
}

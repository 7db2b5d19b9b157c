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
        Files.copy(LAUNCHER.resolveSibling("collector.sh"), home.resolve("bin/collector.sh"));
        options =
                Files.copy(OPTIONS, Files.createDirectory(home.resolve("conf")).resolve("jvm.options"));
    }

    @Test
    void theJvmOptionsStayFew() throws IOException {
        assertThat(Files.readAllLines(OPTIONS))
                .filteredOn(line -> line.startsWith("-"))
                .hasSizeBetween(1, 17);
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
        "-Xmx256m -XX:MaxHeapSize=1073741824, G1",
        "-XX:MaxRAM=2g, G1",
        "-Xmx1g -XX:+HeapDumpOnOutOfMemoryError -XX:+PrintGC -XX:ErrorFile=NewGC.log -Dname=-Xms1g, G1",
        "-Xmx1000m, Serial",
        "-XX:MaxRAM=1g, Serial",
        "-XX:MaxRAM=1280m -XX:MaxRAMPercentage=80, Serial",
        "-mx256m, Serial",
        "-Xmx1g -XX:TLABSize=4m, Serial",
        "-Xmx1g -XX:MarkSweepDeadRatio=1, Serial",
        "-XX:MaxRAMPercentage=99.9, Serial",
        "-Xmx1g -XX:ActiveProcessorCount=1, Serial",
        "-Xmx1g -XX:+UseSerialGC, Serial",
        "-Xmx1g -Xms64m, Serial",
        "-Xmx1g -XX:MaxNewSize=256m, Serial",
        "-Xmx1g -XX:+DisableExplicitGC, Serial",
        "-Xmx1g -XX:MinHeapFreeRatio=10, Serial",
        "-Xmx1g -XX:+UseParallelGC, Parallel"
    })
    void g1NeedsTwoCoresAndRoomAndNoTuning(String javaOptions, String collector) throws Exception {
        String flags = launch(0, TWO_CORES + javaOptions);

        assertThat(flags).contains("-XX:+Use" + collector + "GC");
        assertThat(flags.contains("kvorum.marking = true")).isEqualTo(collector.equals("G1"));
    }

    @Test
    void theOperatorsOwnG1GetsNoFurtherOptions() throws Exception {
        assertThat(launch(0, TWO_CORES + "-Xmx1g -XX:+UseG1GC"))
                .contains("-XX:+UseG1GC")
                .doesNotContain("kvorum.marking", "ExplicitGC");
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
        variables.put(variable, "-Xmx1g \"-XX:SurvivorRatio=6\"");
        assertThat(launch(0, TWO_CORES)).contains("-XX:+UseSerialGC");
    }

    /** The first edit leaves the options of 287c41d5. The last poses as a Java that has removed an option. */
    @ParameterizedTest
    @CsvSource({
        "(?m)^#G1:.*, '', -XX:+UseSerialGC",
        "UseSerialGC, UseParallelGC, -XX:+UseParallelGC",
        "\\z, -XX:+UseSerialGC, -XX:+UseSerialGC",
        "-Xms20m, '', -XX:+UseSerialGC",
        "MaxNewSize=48m, MaxNewSize=64m, -XX:+UseSerialGC",
        "-XX:MaxRAMPercentage=50, -Xmx512m, -XX:+UseSerialGC",
        "G1HeapRegionSize=4m, MaxNewSize=256m, -XX:MaxNewSize=268435456",
        "G1UseAdaptiveIHOP, G1Removed, -XX:+UseSerialGC"
    })
    void editsOfTheFileHaveTheirEffect(String pattern, String replacement, String expected) throws Exception {
        Files.writeString(
                options,
                Files.readString(OPTIONS).replaceAll(pattern, replacement).replace("\n", "\r\n"));

        assertThat(launch(0, TWO_CORES + "-XX:MaxRAM=2g")).contains(expected);
    }

    /** Some JVMs miss the limit, as this one does. */
    @ParameterizedTest
    @CsvSource({"1024, -Xmx1g, Serial", "1536, -Xmx1g, G1", "2048, -Xmx1800m, Serial"})
    void theMemoryLimitMustLeaveRoomBesideTheHeap(long mebibytes, String heap, String collector) throws Exception {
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

    @ParameterizedTest
    @CsvSource({
        "-Xms2g -Xmx2g, --name=a, 'options for the collector or its generations are changed: -Xms2g'",
        "-Xmx1g -XX:MaxGCPauseMillis=50, --name=a, 'are changed: -XX:MaxGCPauseMillis=50'",
        "-Xmx1g -XX:ActiveProcessorCount=1, --name=a, fewer than two cores",
        "-Xmx512m, --name=a, heap is below 1 GiB",
        "-Xmx1g -XX:MaxRAM=1280m, --name=a, less than 512 MiB",
        "-Xmx1g, --storage=memory, memory storage"
    })
    void theServerIsToldWhyItHasTheSerialCollector(String javaOptions, String argument, String reason)
            throws Exception {
        wrapJava("echo \"$_kv_serial_reason\" >\"$JAVA_HOME/reason\"");

        assertThat(launch(0, TWO_CORES + javaOptions, argument))
                .contains("-XX:+UseSerialGC")
                .doesNotContain("kvorum: warning");
        assertThat(directory.resolve("reason")).content().contains(reason);
    }

    @ParameterizedTest
    @CsvSource({"-XX:MaxGCPauseMilis=50, Unrecognized VM option 'MaxGCPauseMilis=50'", "-Xmn1x, -Xmn1x", "Xmn1g, Xmn1g"
    })
    void aMistypedOptionForG1IsReported(String option, String error) throws Exception {
        Files.writeString(options, "#G1: " + option + "\n", StandardOpenOption.APPEND);

        String output = launch(0, TWO_CORES + "-Xmx1g");

        assertThat(output).contains("-XX:+UseSerialGC");
        assertThat(output.lines().findFirst().orElseThrow()).contains("kvorum: warning", "#G1:", error);
    }

    @Test
    void aVariableSelectsTheCollectorWhateverTheConditions() throws Exception {
        variables.put("KVORUM_COLLECTOR", "g1");
        assertThat(launch(0, "-XX:ActiveProcessorCount=1 -Xms256m -Xmx256m -XX:MaxGCPauseMillis=50"))
                .contains("-XX:+UseG1GC", "kvorum.marking = true", "MaxGCPauseMillis=50")
                .contains("InitialHeapSize=" + (256 << 20));
        assertThat(launch(0, "-XX:+UseParallelGC")).doesNotContain("kvorum.marking");
        variables.put("JAVA_TOOL_OPTIONS", "-Xms128m");
        assertThat(launch(0, "")).contains("-XX:+UseG1GC", "InitialHeapSize=" + (128 << 20));

        variables.remove("JAVA_TOOL_OPTIONS");
        variables.put("KVORUM_COLLECTOR", "serial");
        assertThat(launch(0, TWO_CORES + "-Xmx1g")).contains("-XX:+UseSerialGC");
        variables.put("KVORUM_COLLECTOR", "zgc");
        assertThat(launch(1, "")).contains("KVORUM_COLLECTOR", "g1 or serial");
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

    /** With large values, a follower ran out of heap under G1 when it received a snapshot. */
    @Test
    void theMemoryStorageKeepsTheSerialCollector() throws Exception {
        String room = TWO_CORES + "-Xmx1g";
        Path settings = Files.writeString(directory.resolve("my settings.yml"), "# storage: memory\nwal: memory\n");
        assertThat(launch(0, room, "--config-file", settings.toString())).contains("-XX:+UseG1GC");

        Files.writeString(settings, "storage: 'memory'\r\n");
        assertThat(launch(0, room, "--config-file", settings.toString())).contains("-XX:+UseSerialGC");
        assertThat(launch(0, room, "--config-file=" + settings)).contains("-XX:+UseSerialGC");
        Files.writeString(settings, "Storage:\r\n  memory\r\n");
        assertThat(launch(0, room, "--config-file=" + settings)).contains("-XX:+UseSerialGC");
        assertThat(launch(0, room, "--config-file=/dev/stdin")).contains("-XX:+UseSerialGC");
        assertThat(launch(0, room, "--storage", "memory")).contains("-XX:+UseSerialGC");
        variables.put("KVORUM_STORAGE", "memory");
        assertThat(launch(0, room)).contains("-XX:+UseSerialGC");
    }

    /** Under G1, a value of just over 2 MiB takes a region of 4 MiB. */
    @ParameterizedTest
    @CsvSource({
        "--max-request-bytes=10485760, '', Serial",
        "-max-request-bytes 2_100_000, '', Serial",
        "--max-request-bytes=0xA00000, '', Serial",
        "--name=a, 'max-request-bytes: 1.048576e+07', Serial",
        "--name=a, '{\"max-request-bytes\": 33554432}', Serial",
        "--max-request-bytes 1572864 --quota-backend-bytes=8589934592, '', G1",
        "--name=a, 'max-request-bytes: 1572864\nelection-timeout: 5000 # max-request-bytes: 10485760', G1"
    })
    void largeRequestsKeepTheSerialCollector(String arguments, String settings, String collector) throws Exception {
        Path file = Files.writeString(directory.resolve("settings.yml"), settings);
        variables.put("ETCD_CONFIG_FILE", file.toString());

        assertThat(launch(0, TWO_CORES + "-Xmx1g", arguments.split(" "))).contains("-XX:+Use" + collector + "GC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KVORUM_MAX_REQUEST_BYTES", "ETCD_MAX_REQUEST_BYTES"})
    void aVariableMayAllowLargeRequests(String variable) throws Exception {
        variables.put(variable, "10485760");

        assertThat(launch(0, TWO_CORES + "-Xmx1g")).contains("-XX:+UseSerialGC");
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

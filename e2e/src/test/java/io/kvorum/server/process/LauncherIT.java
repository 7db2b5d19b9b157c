package io.kvorum.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.e2e.GrpcClient;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code bin/kvorum} gives the JVM, on this test's own Java. */
final class LauncherIT {
    private static final Path PACKAGED = PackagedServer.HOME;

    private static final Duration PREPARATION_LIMIT = Duration.ofMinutes(20);

    @TempDir
    Path directory;

    @BeforeEach
    void requirePackage() {
        assumeTrue(Files.isDirectory(PACKAGED.resolve("lib")), "the server is not packaged");
    }

    /** As in containers, units and cron. A script gives them: this test's own JVM may know no such letters. */
    @Test
    void namesInUtf8AreRightWhereTheLocaleKnowsNone() throws Exception {
        Path script = Files.createDirectory(directory.resolve("bin")).resolve("kvorum");
        Files.writeString(script, """
            #!/bin/sh
            ETCD_NAME=m\u00fcnchen LC_ALL=POSIX JAVA_HOME=%s exec %s --data-dir=d\u00e4t --warning-apply-duration=9\u00b5s "$@"
            """.formatted(System.getProperty("java.home"), PACKAGED.resolve("bin/kvorum")));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        try (ServerProcess server =
                ServerProcess.packagedIn(directory, directory).start()) {
            assertThat(server.log()).contains("data-dir=d\u00e4t").contains("name=m\u00fcnchen");
            try (GrpcClient client = new GrpcClient(server.endpoint())) {
                assertThat(client.cluster()
                                .memberList(MemberListRequest.getDefaultInstance())
                                .getMembers(0)
                                .getName())
                        .isEqualTo("m\u00fcnchen");
            }
        }
    }

    @Test
    void c55_withTooFewFilesItDoesNotBegin() throws Exception {
        Path script = Files.createDirectory(directory.resolve("bin")).resolve("kvorum");
        Files.writeString(script, """
            #!/bin/sh
            ulimit -n 150
            JAVA_HOME=%s exec %s "$@"
            """.formatted(System.getProperty("java.home"), PACKAGED.resolve("bin/kvorum")));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        try (ServerProcess server = ServerProcess.packagedIn(directory, directory)) {
            assertThat(server.run(List.of()).exitStatus()).isEqualTo(1);
            assertThat(server.log()).contains("file descriptor limit of etcd process is too low; please set higher");
        }
    }

    @Test
    void theHeapMayTakeHalfOfTheMemoryUnlessSomebodySaysOtherwise() {
        try (ServerProcess server = ServerProcess.packagedIn(PACKAGED, directory)) {
            server.variable("JAVA_HOME", System.getProperty("java.home"));
            server.variable("KVORUM_JAVA_OPTS", "-XX:MaxRAM=2g -XX:+PrintFlagsFinal -version");
            assertThat(server.run(List.of()).exitStatus()).isZero();
            assertThat(heapMax(server.log())).isEqualTo(1L << 30);
            server.variable("KVORUM_JAVA_OPTS", "-XX:MaxRAM=2g -Xmx600m -XX:+PrintFlagsFinal -version");
            assertThat(server.run(List.of()).exitStatus()).isZero();
            assertThat(heapMax(server.log())).isEqualTo(600L << 20);
        }
    }

    /** What is in there of the JVM's own kind differs; with a wrong one a start works as well, and takes longer. */
    @Test
    void aPreparedServerStartsFromOneJarAndWhatTheJvmHasLearnt() throws Exception {
        try (ServerProcess server = ServerProcess.in(directory).start()) {
            String command = Files.readString(Path.of("/proc/" + server.pid() + "/cmdline"));
            assertThat(command)
                    .containsPattern("-cp\0" + PACKAGED + "/lib/prepared/\\d+-\\d+\\.jar\0")
                    .containsPattern("-XX:(AOTCache|SharedArchiveFile)=" + PACKAGED
                            + "/lib/prepared/\\d+-\\d+\\.plain\\.(aot|jsa)");
        }
    }

    /** Java 17 takes what it has learnt for this path only, and says nothing when it does not. */
    @Test
    void aServerThatWasMovedHasToBePreparedAgain() throws Exception {
        Path moved = directory.resolve("moved");
        Files.createDirectories(moved.resolve("bin"));
        Files.copy(PACKAGED.resolve("bin/kvorum"), moved.resolve("bin/kvorum"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.createSymbolicLink(moved.resolve("lib"), PACKAGED.resolve("lib"));
        try (ServerProcess server = ServerProcess.packagedIn(moved, directory)) {
            server.variable("JAVA_HOME", System.getProperty("java.home"));
            server.start();
            assertThat(Files.readString(Path.of("/proc/" + server.pid() + "/cmdline")))
                    .contains("-jar\0" + moved.toRealPath() + "/lib/kvorum-distribution-")
                    .doesNotContain("/prepared/");
        }
    }

    /** As asdf and jenv do it: beside their script nothing says which Java it is. */
    @Test
    void aScriptInThePlaceOfJavaMakesNoDifference() throws Exception {
        Path java = Files.createDirectories(directory.resolve("shims/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nexec %s/bin/java \"$@\"\n".formatted(System.getProperty("java.home")));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        try (ServerProcess direct = ServerProcess.in(directory);
                ServerProcess byScript = ServerProcess.in(directory)) {
            direct.start();
            byScript.variable("JAVA_HOME", directory.resolve("shims").toString());
            List<String> wanted = flags(direct);
            direct.stop();
            byScript.start();
            assertThat(flags(byScript)).isEqualTo(wanted).anyMatch(flag -> flag.contains("/lib/prepared/"));
            assertThat(byScript.log()).doesNotContain("WARNING");
        }
    }

    private static List<String> flags(ServerProcess server) throws IOException {
        String command = Files.readString(Path.of("/proc/" + server.pid() + "/cmdline"));
        return Arrays.stream(command.split("\0"))
                .filter(argument ->
                        argument.startsWith("-X") || argument.startsWith("--sun") || argument.endsWith(".jar"))
                .toList();
    }

    /** Whoever unpacks the archive and starts it: the second start is a fast one. What an older release has left there goes. */
    @Test
    void aServerThatNobodyHasPreparedPreparesTheNextStart() throws Exception {
        Path home = unpacked();
        Path old = Files.createDirectory(home.resolve("lib/prepared")).resolve("1234.jar");
        Files.createFile(old);
        Path otherJava = otherJavas(home);
        try (ServerProcess server = ServerProcess.packagedIn(home, directory, "--prepare-after=1ms")) {
            server.variable("JAVA_HOME", System.getProperty("java.home"))
                    .variable("KVORUM_JAVA_OPTS", "-XX:MaxRAM=2g -XX:TieredStopAtLevel=1")
                    .variable("KVORUM_WARM_UP", "0s")
                    .start();
            Await.until(PREPARATION_LIMIT, server::log, () -> server.log().contains("prepared fast startup"));
            assertThat(server.log()).contains("preparing fast startup in the background");
            server.stop();
            server.start();
            assertThat(flags(server)).anyMatch(flag -> flag.contains(home + "/lib/prepared/"));
            assertThat(old).doesNotExist();
            assertThat(otherJava).exists();
            server.stop();
            assertThat(server.log()).doesNotContain("preparing fast startup");
        }
    }

    /** What belongs to these jars and another Java, which may be the one of the next start. */
    private static Path otherJavas(Path home) throws Exception {
        Process sum = new ProcessBuilder("sh", "-c", "{ cat lib/kvorum-*.jar; pwd -P; } | cksum")
                .directory(home.toFile())
                .start();
        String jars = new String(sum.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).split(" ")[0];
        return Files.createFile(home.resolve("lib/prepared/" + jars + "-1.aot"));
    }

    /** As if the archive was unpacked a moment ago. */
    private Path unpacked() throws IOException {
        Path home = directory.toRealPath().resolve("unpacked");
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectory(home.resolve("lib"));
        Files.copy(PACKAGED.resolve("bin/kvorum"), home.resolve("bin/kvorum"), StandardCopyOption.COPY_ATTRIBUTES);
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(PACKAGED.resolve("lib"), "*.jar")) {
            for (Path jar : jars) {
                Files.copy(jar, home.resolve("lib").resolve(jar.getFileName()));
            }
        }
        return home;
    }

    /** As {@code bin/kvorum} may be, too: people link it into a folder of their path. */
    @Test
    void theScriptOfTheCloneMayBeALink() throws Exception {
        Path link = Files.createSymbolicLink(
                directory.resolve("kvorum"), Path.of("../kvorum").toRealPath());
        Process version = new ProcessBuilder(link.toString(), "--version")
                .redirectErrorStream(true)
                .start();
        assertThat(version.inputReader().lines()).anyMatch(line -> line.startsWith("etcd Version: "));
    }

    private static long heapMax(String flags) {
        Matcher line = Pattern.compile("\\bMaxHeapSize\\s*=\\s*(\\d+)").matcher(flags);
        assertThat(line.find()).as(flags).isTrue();
        return Long.parseLong(line.group(1));
    }
}

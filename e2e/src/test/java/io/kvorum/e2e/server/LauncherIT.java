package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code bin/kvorum} gives the JVM, on this test's own Java. */
final class LauncherIT {
    private static final Path PACKAGED = PackagedServer.HOME;

    private static final String JAVA_HOME = System.getProperty("java.home");
    private static final String PREPARED = "/lib/prepared/";

    private static final Duration PREPARATION_LIMIT = Duration.ofMinutes(20);

    private static final int JAVA_WITH_AOT_CACHE = 25;

    @TempDir
    Path directory;

    @BeforeEach
    void requirePackage() {
        PackagedServer.require();
    }

    /** As in containers, units and cron. A script gives them: this test's own JVM may know no such letters. */
    @Test
    void namesInUtf8AreRightWhereTheLocaleKnowsNone() throws Exception {
        Path script = Files.createDirectory(directory.resolve("bin")).resolve("kvorum");
        Files.writeString(script, """
            #!/bin/sh
            ETCD_NAME=m\u00fcnchen LC_ALL=POSIX JAVA_HOME='%s' exec '%s' --data-dir=d\u00e4t --warning-apply-duration=9\u00b5s "$@"
            """.formatted(JAVA_HOME, PACKAGED.resolve("bin/kvorum")));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        try (ServerProcess server =
                ServerProcess.asShippedIn(directory, directory).start()) {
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
            JAVA_HOME='%s' exec '%s' "$@"
            """.formatted(JAVA_HOME, PACKAGED.resolve("bin/kvorum")));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        try (ServerProcess server = ServerProcess.asShippedIn(directory, directory)) {
            assertThat(server.run(List.of()).exitStatus()).isEqualTo(1);
            assertThat(server.log()).contains("file descriptor limit of etcd process is too low; please set higher");
        }
    }

    /** With {@code -Xshare:on} or {@code -XX:AOTMode=on}, the JVM fails instead of ignoring a cache that does not match. */
    @Test
    void theStartupCacheIsValidAndHasTheClassesForGrpcTlsClustersAndV2() {
        String required = Runtime.version().feature() < JAVA_WITH_AOT_CACHE ? "-Xshare:on" : "-XX:AOTMode=on";
        try (ServerProcess server = ServerProcess.in(directory)) {
            server.variable("KVORUM_JAVA_OPTS", "-Xmx256m -XX:+PrintSharedArchiveAndExit " + required);
            assertThat(server.run(List.of()).exitStatus()).isZero();
            assertThat(server.log())
                    .contains(
                            "io.grpc.internal.ServerCallImpl ",
                            "io.netty.handler.ssl.SslHandler$SslEngineType ",
                            "io.kvorum.transport.grpc.peer.message.InboundBatch ",
                            "io.kvorum.api.v2pb.StoredEvent ");
        }
    }

    /** With an AOT cache, each of these options makes Java 25 exit. */
    @Test
    void optionsThatDoNotMatchTheStartupCacheDoNotStopTheServer() {
        for (String option : List.of("-Xmn512m", "-XX:NewSize=48m", "-Xshare:off")) {
            try (ServerProcess server = ServerProcess.in(directory)) {
                server.variable("KVORUM_JAVA_OPTS", "-Xmx1g " + option);
                assertThat(server.run(List.of("--version")).exitStatus())
                        .as(server::log)
                        .isZero();
            }
        }
    }

    @Test
    void theUsersCollectorAndHeapSizeWin() {
        ServerProcess server = ServerProcess.in(directory)
                .variable("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Xms64m -XX:MaxRAMPercentage=10");

        assertThat(flags(server))
                .contains("-XX:+UseG1GC", "InitialHeapSize=67108864", "MaxRAMPercentage=10", "MaxHeapFreeRatio=40");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--version", "--name=a -print-config", "restore --help", "await-founders --help"})
    void otherCommandsLeaveTheJmxAndDebuggerPortsToTheMember(String arguments) throws IOException {
        try (ServerSocket taken = new ServerSocket(0);
                ServerProcess command = ServerProcess.in(directory)) {
            command.variable("KVORUM_JAVA_OPTS", """
                    -Xmx64m -Dcom.sun.management.jmxremote.port=PORT -Dcom.sun.management.jmxremote.authenticate=false
                    -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=PORT
                    -javaagent:/opt/jmx_prometheus_javaagent.jar=PORT:jmx.yml
                    """.replace("PORT", "" + taken.getLocalPort()));
            assertThat(command.run(List.of(arguments.split(" "))).exitStatus())
                    .as(command::log)
                    .isZero();
        }
    }

    @Test
    void aMemberOpensItsJmxPort() throws IOException {
        int port = ServerProcess.freePort();
        try (ServerProcess server = ServerProcess.in(directory)) {
            server.variable("KVORUM_JAVA_OPTS", """
                    -Xmx256m -Dcom.sun.management.jmxremote.port=%d -Dcom.sun.management.jmxremote.host=127.0.0.1
                    -Dcom.sun.management.jmxremote.authenticate=false -Dcom.sun.management.jmxremote.ssl=false
                    """.formatted(port)).start();
            try (Socket jmx = new Socket("127.0.0.1", port)) {
                assertThat(jmx.isConnected()).isTrue();
            }
        }
    }

    /** If one were missing, the member would fall back to another write-ahead log than Chronicle Queue. */
    @Test
    void theOptionsOpenThePackagesThatTheManifestOpens() throws IOException {
        List<String> options = Files.readAllLines(PACKAGED.resolve("conf/jvm.options"));
        try (DirectoryStream<Path> jars =
                        Files.newDirectoryStream(PACKAGED.resolve("lib"), "kvorum-distribution-*.jar");
                JarFile jar = new JarFile(jars.iterator().next().toFile())) {
            Attributes manifest = jar.getManifest().getMainAttributes();
            assertThat(manifest.getValue("Add-Opens").split(" ", -1))
                    .allSatisfy(name -> assertThat(options).contains("--add-opens=" + name + "=ALL-UNNAMED"));
            assertThat(manifest.getValue("Add-Exports").split(" ", -1))
                    .allSatisfy(name -> assertThat(options).contains("--add-exports=" + name + "=ALL-UNNAMED"));
        }
    }

    /** Java 17 takes what it has learnt for this path only, and says nothing when it does not. */
    @Test
    void aServerThatWasMovedHasToBePreparedAgain() throws Exception {
        Path moved = directory.resolve("moved");
        PackagedServer.copyLauncherTo(moved);
        Files.createSymbolicLink(moved.resolve("lib"), PACKAGED.resolve("lib"));

        assertThat(flags(ServerProcess.in(directory))).contains(PREPARED);
        assertThat(flags(ServerProcess.asShippedIn(moved, directory).variable("JAVA_HOME", JAVA_HOME)))
                .doesNotContain(PREPARED);
    }

    /** As asdf and jenv do it: beside their script nothing says which Java it is. */
    @Test
    void aScriptInThePlaceOfJavaMakesNoDifference() throws Exception {
        Path java = Files.createDirectories(directory.resolve("shims/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\nexec %s/bin/java \"$@\"\n".formatted(JAVA_HOME));
        assertThat(java.toFile().setExecutable(true)).isTrue();

        assertThat(flags(ServerProcess.in(directory)
                        .variable("JAVA_HOME", directory.resolve("shims").toString())))
                .isEqualTo(flags(ServerProcess.in(directory)))
                .contains(PREPARED);
    }

    @Test
    void onlyJava25IsToldToIgnoreTheMethodProfilesInItsCache() {
        assertThat(flags(ServerProcess.in(directory)).contains("-XX:-AOTReplayTraining"))
                .isEqualTo(Runtime.version().feature() == JAVA_WITH_AOT_CACHE);
    }

    /** The script poses as a later Java: it passes the options to this one, with the diagnostic option renamed to an unknown one. */
    @Test
    void prepareDisablesAdapterCachingAndWorksOnAJavaWithoutThatOption() throws IOException {
        PackagedServer.copyLauncherTo(directory);
        Path java = Files.writeString(directory.resolve("bin/java"), """
            #!/bin/sh
            case $* in *-Xinternalversion) exec echo 'OpenJDK JRE (99+1)' ;; esac
            printf '%%s\\n' "$@" >arguments
            touch "$(sed -n 's/^-XX:AOTCacheOutput=//p' arguments)"
            exec '%s/bin/java' $(sed -n 's/AOTAdapterCaching/Removed/; /^-XX:[+-]/p' arguments) -version
            """.formatted(JAVA_HOME));
        assertThat(java.toFile().setExecutable(true)).isTrue();

        try (ChildProcess prepare = ChildProcess.start(
                List.of(directory + "/bin/kvorum", "prepare"),
                directory,
                directory.resolve("log"),
                Map.of("JAVA_HOME", directory.toString()))) {
            assertThat(prepare.endsWithin(PREPARATION_LIMIT)).isTrue();
            assertThat(directory.resolve("lib/prepared")).as(prepare::log).isDirectoryContaining("glob:**.cache");
        }
        assertThat(Files.readAllLines(directory.resolve("arguments")))
                .containsSubsequence("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
    }

    /** The JVM's flags, from a JVM that exits before it starts a member. */
    private static String flags(ServerProcess launcher) {
        try (ServerProcess server = launcher) {
            server.variable("KVORUM_JAVA_OPTS", "-Xmx256m -XX:+PrintCommandLineFlags --dry-run");
            assertThat(server.run(List.of()).exitStatus()).as(server::log).isZero();
            return server.log();
        }
    }

    /** Whoever unpacks the archive and starts it: the second start is a fast one. What an older release has left there goes. */
    @Test
    @Tag("deep")
    void aServerThatNobodyHasPreparedPreparesTheNextStart() throws Exception {
        Path home = unpacked();
        Path old = Files.createDirectory(home.resolve("lib/prepared")).resolve("1234.jar");
        Files.createFile(old);
        Path otherJava = otherJavas(home);
        try (ServerProcess server = ServerProcess.asShippedIn(home, directory, "--prepare-after=1ms")) {
            server.variable("JAVA_HOME", JAVA_HOME)
                    .variable("KVORUM_JAVA_OPTS", "-Xmx1g -XX:TieredStopAtLevel=1")
                    .variable("KVORUM_WARM_UP", "0s")
                    .start();
            Await.until(PREPARATION_LIMIT, server::log, () -> server.log().contains("prepared fast startup"));
            assertThat(server.log()).contains("preparing fast startup in the background");
        }
        assertThat(flags(ServerProcess.asShippedIn(home, directory).variable("JAVA_HOME", JAVA_HOME)))
                .contains(home + PREPARED);
        assertThat(old).doesNotExist();
        assertThat(otherJava).exists();

        // The JVM rejects a cache if the modification time of a jar has changed.
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(home.resolve("lib"), "guice-*.jar")) {
            Files.setLastModifiedTime(
                    jars.iterator().next(), FileTime.from(Instant.now().plusSeconds(2)));
        }
        assertThat(flags(ServerProcess.asShippedIn(home, directory).variable("JAVA_HOME", JAVA_HOME)))
                .doesNotContain(PREPARED);
    }

    /** What belongs to these jars and another Java, which may be the one of the next start. */
    private static Path otherJavas(Path home) throws Exception {
        Process sum = new ProcessBuilder(
                        "sh", "-c", "{ cat lib/kvorum-*.jar; printf %s: \"$(pwd -P)\"/lib/*.jar; echo; } | cksum")
                .directory(home.toFile())
                .start();
        String jars = new String(sum.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).split(" ")[0];
        return Files.createFile(home.resolve("lib/prepared/" + jars + "-1.cache"));
    }

    /** As if the archive was unpacked a moment ago. */
    private Path unpacked() throws IOException {
        Path home = directory.toRealPath().resolve("unpacked");
        PackagedServer.copyLauncherTo(home);
        Files.createDirectory(home.resolve("lib"));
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
}

package io.kvorum.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of the two sets of prepared classes {@code bin/kvorum} gives a member, and what they hold. */
final class PreparedClassesIT {
    private static final String PLAIN = "/lib/prepared/\\d+-\\d+\\.plain\\.(aot|jsa) ";
    private static final String WHOLE = "/lib/prepared/\\d+-\\d+\\.(aot|jsa) ";

    private static final String OF_CALLS = "io.kvorum.transport.grpc.http2.CallTimeout ";
    private static final String[] OF_TLS_PEERS_AND_V2 = {
        "io.netty.handler.ssl.SslHandler$SslEngineType ",
        "io.kvorum.transport.grpc.peer.message.InboundBatch ",
        "io.kvorum.api.v2pb.StoredEvent "
    };

    @TempDir
    Path directory;

    @BeforeEach
    void requirePackage() {
        assumeTrue(Files.isDirectory(PackagedServer.HOME.resolve("lib")), "the server is not packaged");
    }

    /** A setting is a variable if it begins with a capital, and flags otherwise. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--listen-client-urls=http://127.0.0.1:2379,http://[::1]:2379",
                "--name=a --initial-cluster=a=http://127.0.0.1:2380 --initial-cluster-state=new",
                "--data-dir /srv/discovery",
                "ETCD_NAME=a",
                "HTTPS_PROXY=https://127.0.0.1:3128"
            })
    void aMemberThatIsAloneGetsThePlainOnes(String setting) {
        assertThat(flagsWith(setting)).containsPattern(PLAIN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--listen-client-urls=https://127.0.0.1:2379",
                "--initial-cluster a=http://127.0.0.1:2380,b=http://127.0.0.1:2381",
                "--initial-cluster-state=existing",
                "--discovery-srv=example.com",
                "--enable-v2",
                "--config-file kvorum.yml",
                "ETCD_INITIAL_CLUSTER=a=http://127.0.0.1:2380,b=http://127.0.0.1:2381",
                "KVORUM_CONFIG_FILE=kvorum.yml"
            })
    void aMemberThatMayNeedMoreGetsAll(String setting) {
        assertThat(flagsWith(setting)).containsPattern(WHOLE);
    }

    @Test
    void onlyTheWholeSetHasTheClassesForTlsClustersAndV2() {
        assertThat(printed("-XX:+PrintSharedArchiveAndExit", "--name=a"))
                .contains(OF_CALLS)
                .doesNotContain(OF_TLS_PEERS_AND_V2);
        assertThat(printed("-XX:+PrintSharedArchiveAndExit", "--enable-v2"))
                .contains(OF_CALLS)
                .contains(OF_TLS_PEERS_AND_V2);
    }

    @Test
    void onlyAMemberThatIsAloneCompilesLate() {
        assertThat(flagsWith("--name=a")).contains("-XX:Tier0InvokeNotifyFreqLog=10");
        assertThat(flagsWith("--initial-cluster-state=existing")).doesNotContain("NotifyFreqLog");
    }

    @Test
    void aDebuggerGetsTheJarsAsTheyWereBuilt() {
        String debugger = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";
        assertThat(printed(debugger + " -XshowSettings:properties --dry-run", "--name=a"))
                .contains("/lib/kvorum-distribution-")
                .doesNotContain("/lib/prepared/");
    }

    /** Without one of these, a member would take another log than Chronicle's, and say so only in its settings. */
    @Test
    void theLauncherOpensWhatTheManifestOpens() throws IOException {
        try (ServerProcess server = ServerProcess.in(directory).start();
                DirectoryStream<Path> jars =
                        Files.newDirectoryStream(PackagedServer.HOME.resolve("lib"), "kvorum-distribution-*.jar");
                JarFile jar = new JarFile(jars.iterator().next().toFile())) {
            String command = Files.readString(Path.of("/proc/" + server.pid() + "/cmdline"));
            Attributes manifest = jar.getManifest().getMainAttributes();

            assertThat(manifest.getValue("Add-Opens").split(" ", -1))
                    .allSatisfy(name -> assertThat(command).contains("--add-opens=" + name + "=ALL-UNNAMED"));
            assertThat(manifest.getValue("Add-Exports").split(" ", -1))
                    .allSatisfy(name -> assertThat(command).contains("--add-exports=" + name + "=ALL-UNNAMED"));
        }
    }

    private String flagsWith(String setting) {
        return printed("-XX:+PrintCommandLineFlags --dry-run", setting);
    }

    /** @param options of the JVM, which end it before a member starts */
    private String printed(String options, String setting) {
        try (ServerProcess server = ServerProcess.in(directory).variable("KVORUM_JAVA_OPTS", options)) {
            List<String> flags = List.of();
            if (Character.isUpperCase(setting.charAt(0))) {
                String[] variable = setting.split("=", 2);
                server.variable(variable[0], variable[1]);
            } else {
                flags = List.of(setting.split(" ", -1));
            }
            assertThat(server.run(flags).exitStatus()).isZero();
            return server.log();
        }
    }
}

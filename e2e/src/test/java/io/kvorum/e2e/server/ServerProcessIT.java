package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.server.Kvorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerProcessIT {
    private static final Path PACKAGED = PackagedServer.HOME;

    @TempDir
    Path directory;

    @Test
    void c83_aSignalEndsTheProcessWithItsStatus() {
        try (ServerProcess server = ServerProcess.in(directory).start()) {
            assertThat(server.stop()).isEqualTo(143);
            assertThat(server.log()).contains("ready to serve client requests").contains("closed the member");
            assertThat(server.log().lines().filter(line -> line.contains("using plug-in")))
                    .anyMatch(line -> line.matches(".*consensus.*raft.*kvorum-consensus-raft-.*\\.jar.*"))
                    .anyMatch(line -> line.matches(".*client-transport.*http.*kvorum-transport-http-.*\\.jar.*"));
        }
    }

    /** etcd's units do not say that 143 is a good end. */
    @Test
    void c83_underSystemdAStopIsNoFailure() {
        try (ServerProcess server =
                ServerProcess.in(directory).variable("NOTIFY_SOCKET", "@nobody").start()) {
            assertThat(server.stop()).isZero();
            assertThat(server.log()).contains("closed the member");
        }
    }

    /** A unit of another type: systemd takes the signal for a good end, and 143 for a failure. Perl tells the two apart, as Java does not. */
    @Test
    void c83_aServiceThatSystemdDoesNotWaitForEndsByTheSignalItself() throws Exception {
        PackagedServer.require();
        Path supervisor = Files.createDirectory(directory.resolve("bin")).resolve("kvorum");
        Files.writeString(supervisor, """
            #!/usr/bin/env perl
            my $pid = fork;
            exec '%s', @ARGV if $pid == 0;
            $SIG{TERM} = sub { kill TERM => $pid };
            1 while waitpid($pid, 0) != $pid;
            print "ended by signal ", $? & 127, ", status ", $? >> 8, "\n";
            """.formatted(PACKAGED.resolve("bin/kvorum")));
        assertThat(supervisor.toFile().setExecutable(true)).isTrue();
        try (ServerProcess server = ServerProcess.asShippedIn(directory, directory)
                .variable("JAVA_HOME", System.getProperty("java.home"))
                .variable("INVOCATION_ID", "0123456789abcdef0123456789abcdef")
                .start()) {
            server.stop();
            assertThat(server.log()).contains("closed the member").endsWith("ended by signal 15, status 0\n");
        }
    }

    @Test
    void c81_aPartThatNeverComesToAnEndIsNamedAndTheProcessEndsWithoutIt() {
        PluginJar.write(directory.resolve("hanging.jar"), HangingPlugin.class);
        try (ServerProcess server = ServerProcess.in(
                        directory, "--plugin-dir=" + directory, "--client-transports=grpc,http,hanging")
                .start()) {
            assertThat(server.stop()).isEqualTo(143);
            assertThat(server.log())
                    .contains("timed out closing a component")
                    .contains("client transport hanging")
                    .contains("HangingPlugin.close")
                    .contains("closed the member");
        }
    }

    @Test
    void c60_aRestartAfterAKillKeepsTheIdentity() throws Exception {
        try (ServerProcess server = ServerProcess.in(directory).start()) {
            Path identity = directory.resolve("default.etcd/member/kvorum.identity");
            String before = Files.readString(identity);
            assertThat(before).contains("member-id=8e9e05c52164694d").contains("cluster-id=cdf818194e3a8c32");
            server.kill();
            server.start();
            assertThat(Files.readString(identity)).isEqualTo(before);
        }
    }

    /** etcd waits for its lock instead. */
    @Test
    @Tag("deep")
    void c68_aSecondProcessIsToldWhoHoldsTheDirectory() {
        try (ServerProcess first = ServerProcess.in(directory).start()) {
            Path data = directory.resolve("default.etcd");
            Path elsewhere = directory.resolve("elsewhere");
            elsewhere.toFile().mkdir();
            try (ServerProcess second = ServerProcess.in(elsewhere)) {
                second.run(List.of(
                        "--data-dir=" + data,
                        "--listen-peer-urls=http://127.0.0.1:0",
                        "--listen-client-urls=http://127.0.0.1:0",
                        "--advertise-client-urls=http://127.0.0.1:0"));
                assertThat(second.exitStatus()).isEqualTo(1);
                assertThat(second.log()).contains("is in use by process " + first.pid());
            }
        }
    }

    @Test
    @Tag("deep")
    void c56_aPortInUseEndsTheStart() {
        try (ServerProcess first = ServerProcess.in(directory).start();
                ServerProcess second = ServerProcess.in(directory)) {
            String url = first.endpoint();
            second.run(List.of(
                    "--data-dir=other",
                    "--listen-peer-urls=http://127.0.0.1:0",
                    "--listen-client-urls=" + url,
                    "--advertise-client-urls=" + url));
            assertThat(second.exitStatus()).isEqualTo(1);
            assertThat(second.log()).contains(url.substring(url.lastIndexOf(':') + 1));
        }
    }

    @Test
    void theVersionNamesTheCommitIfTheBuildKnewOne() throws IOException {
        String commit = Files.readString(Path.of("../distribution/target/classes/META-INF/kvorum/commit.txt"))
                .strip();
        assertThat(commit).matches("([0-9a-f]{12,}(-dirty)?)?");
        try (ServerProcess server = ServerProcess.in(directory)) {
            assertThat(server.run(List.of("--version")).exitStatus()).isZero();
            assertThat(server.log())
                    .containsPattern("\\(data version \\d+\\)" + (commit.isEmpty() ? "" : ", commit " + commit) + "\n");
        }
    }

    @Test
    void s5_versionAndHelpAndPrintedSettingsEndWithZero() {
        try (ServerProcess server = ServerProcess.in(directory)) {
            assertThat(server.run(List.of("-version")).exitStatus()).isZero();
            assertThat(server.log())
                    .containsPattern("^etcd Version: 3\\.7\\.1\nGit SHA: .+\nGo Version: .+\nGo OS/Arch: .+/.+\n$");
            assertThat(server.run(List.of("-h")).exitStatus()).isZero();
            assertThat(server.log()).contains("--wal-chronicle-segment-bytes").contains("Clustering:");
            assertThat(server.run(List.of("--name=n7", "--print-config")).exitStatus())
                    .isZero();
            assertThat(server.log()).containsPattern("name: n7 +# flag --name\n");
        }
    }

    @Test
    void c84_s4_theStatusTellsMistakesOfTheCommandLineFromOthers() {
        try (ServerProcess server = ServerProcess.in(directory)) {
            assertThat(server.run(List.of("--listen-clients=x")).exitStatus()).isEqualTo(2);
            assertThat(server.run(List.of("--listen-client-urls=http://0.0.0.0:2379"))
                            .exitStatus())
                    .isEqualTo(1);
            assertThat(server.log())
                    .contains("--advertise-client-urls is required when --listen-client-urls is set explicitly");
        }
    }

    @Test
    void embeddedServersInMemoryStartTwiceInOneProcess() {
        try (EmbeddedServers servers = new EmbeddedServers()) {
            Kvorum one = servers.inMemory();
            Kvorum other = servers.inMemory("name", "other");
            assertThat(one.clientEndpoint()).startsWith("http://127.0.0.1:").isNotEqualTo(other.clientEndpoint());
        }
    }
}

package io.kvorum.e2e.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decision of the chart's init container {@code recover}, without a pod. */
final class ChartRecoveryScriptIT {
    private static final Path SCRIPTS = Path.of("../distribution/src/main/chart/scripts");

    @TempDir
    Path volume;

    @Test
    void aNewClusterIsForcedOnlyIfTheQuorumIsLost() throws IOException {
        PackagedServer.require();
        Files.createDirectories(volume.resolve("data/member"));
        Files.createFile(volume.resolve("data/member/kvorum.identity"));
        Path forced = volume.resolve("force-new-cluster");
        String endpoint;
        try (TestCluster cluster = TestCluster.of(1).user("root", "secret").start()) {
            endpoint = cluster.endpoints().replace("http://", "");
            assertThat(decide(endpoint, "secret")).contains("the cluster has a quorum");
            assertThat(decide(endpoint, "wrong")).contains("cannot check", "authentication failed");
            assertThat(decide(endpoint, "")).contains("cannot check", "user name is empty");
            assertThat(decide("https://" + endpoint, "secret")).contains("cannot check", "TLS");
            assertThat(forced).doesNotExist();
        }
        assertThat(decide(endpoint, "secret")).contains("with --force-new-cluster");
        assertThat(forced).exists();
    }

    private String decide(String endpoint, String password) throws IOException {
        Files.deleteIfExists(volume.resolve("recovered"));
        String script = (Files.readString(SCRIPTS.resolve("client.sh"))
                        + Files.readString(SCRIPTS.resolve("recover.sh")))
                .replace("/opt/kvorum", "\"$KVORUM\"")
                .replace("cd /var/lib/kvorum\n", "")
                .replace("/tmp/force-new-cluster", "force-new-cluster");
        Map<String, String> variables = Map.of(
                "KVORUM",
                PackagedServer.HOME.toString(),
                "POD_NAME",
                "kvorum-0",
                "SURVIVOR",
                "kvorum-0",
                "ETCDCTL_ENDPOINTS",
                endpoint,
                "ROOT_PASSWORD",
                password);
        try (ChildProcess shell =
                ChildProcess.start(List.of("sh", "-c", script), volume, volume.resolve("recover.log"), variables)) {
            assertThat(shell.exitStatus()).as(shell::log).isZero();
            return shell.log();
        }
    }
}

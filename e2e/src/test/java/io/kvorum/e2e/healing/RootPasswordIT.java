package io.kvorum.e2e.healing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members with a root password and a metrics port, as the chart starts them. */
final class RootPasswordIT {

    @Test
    void foundersAreLiveWhileTheyWaitAndNeverServeWithoutAPassword(@TempDir Path directory) throws IOException {
        try (Machines cluster = new Machines(directory, 2, "http")) {
            Path file = Files.writeString(directory.resolve("password"), "\n");
            List<String> flags = List.of(cluster.initialCluster(2), "--auth-root-password-file=" + file);
            String metrics = "http://127.0.0.1:" + ServerProcess.freePort();
            Machine first = cluster.get(0);
            first.start(flags);
            assertThat(first.process().exitStatus()).isNotZero();
            assertThat(first.log()).contains(file + " is empty");

            Files.writeString(file, "original\n");
            first.start(flags, "--listen-metrics-urls=" + metrics);
            first.awaitLog("waiting to enter the cluster");
            assertThat(Http.get(metrics + "/livez").statusCode()).isEqualTo(200);
            assertThat(Http.get(metrics + "/readyz").statusCode()).isEqualTo(503);
            cluster.get(1).start(flags);
            cluster.all().forEach(RootPasswordIT::assertNeedsOriginalPassword);
            assertThat(Http.get(metrics + "/readyz").statusCode()).isEqualTo(200);

            cluster.killAll();
            Files.writeString(file, "changed\n");
            first.start(flags, "--listen-metrics-urls=" + metrics);
            Await.until(Machine.LIMIT, first::log, () -> isLiveWithItsState(metrics));
            cluster.get(1).start(flags);
            assertNeedsOriginalPassword(first);
        }
    }

    @Test
    void theVariableOfBitnamisImageEnablesAuthentication(@TempDir Path directory) {
        try (ServerProcess server = ServerProcess.in(directory)
                        .variable("ETCD_ROOT_PASSWORD", "pass word")
                        .start();
                GrpcClient client = new GrpcClient(server.endpoint())) {
            assertThatThrownBy(() -> client.put("key", "value")).hasMessageContaining("user name is empty");
            AuthenticateRequest login = AuthenticateRequest.newBuilder()
                    .setName("root")
                    .setPassword("pass word")
                    .build();
            assertThat(client.auth().authenticate(login).getToken()).isNotEmpty();
            assertThat(server.log()).doesNotContain("pass word");
        }
    }

    private static boolean isLiveWithItsState(String metrics) {
        try {
            return Http.get(metrics + "/livez?verbose").body().contains("[+]serializable_read ok");
        } catch (UncheckedIOException notListeningYet) {
            return false;
        }
    }

    private static void assertNeedsOriginalPassword(Machine machine) {
        machine.awaitServing();
        assertThatThrownBy(() -> machine.call(client -> client.put("key", "value")))
                .hasMessageContaining("user name is empty");
        AuthenticateRequest login = AuthenticateRequest.newBuilder()
                .setName("root")
                .setPassword("original")
                .build();
        assertThat(machine.call(client -> client.auth().authenticate(login)).getToken())
                .isNotEmpty();
    }
}

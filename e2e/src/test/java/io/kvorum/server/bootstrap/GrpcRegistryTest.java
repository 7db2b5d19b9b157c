package io.kvorum.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.ComponentException;
import java.net.URI;
import java.net.http.HttpRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** C72 where the other cluster has users. */
@Timeout(90)
final class GrpcRegistryTest {
    private static final String SIZE = "/_etcd/registry/t/_config/size";

    private final EmbeddedServers servers = new EmbeddedServers();
    private final String endpoint = servers.inMemory().clientEndpoint();

    @AfterEach
    void close() {
        servers.close();
    }

    private void call(String path, String body) {
        assertThat(Http.post(endpoint + "/v3/" + path, body).statusCode()).isEqualTo(200);
    }

    private void switchUsersOn() {
        call("auth/user/add", "{\"name\":\"root\",\"password\":\"secret\"}");
        call("auth/role/add", "{\"name\":\"root\"}");
        call("auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        call("auth/enable", "{}");
    }

    private void switchUsersOff() {
        String token = Http.post(endpoint + "/v3/auth/authenticate", "{\"name\":\"root\",\"password\":\"secret\"}")
                .body()
                .replaceFirst(".*\"token\":\"([^\"]+)\".*\\s*", "$1");
        Http.send(HttpRequest.newBuilder(URI.create(endpoint + "/v3/auth/disable"))
                .header("Authorization", token)
                .POST(HttpRequest.BodyPublishers.ofString("{}")));
    }

    private GrpcRegistry registry(String password) {
        return new GrpcRegistry(Settings.of(
                "--discovery-endpoints=" + endpoint,
                "--discovery-token=t",
                "--discovery-request-timeout=90s",
                "--discovery-user=root",
                "--discovery-password=" + password));
    }

    @Test
    void aMemberLogsInOnlyWhereUsersAreOnAndAgainWhenItsTokenIsWorthNothing() throws Exception {
        try (GrpcRegistry registry = registry("secret")) {
            registry.put(SIZE, "1");
            switchUsersOn();
            assertThat(registry.get(SIZE)).contains("1");
            switchUsersOff();
            call("auth/enable", "{}");
            assertThat(registry.get(SIZE)).contains("1");
        }
    }

    @Test
    void aWrongPasswordIsToldAndNotShown() {
        switchUsersOn();
        try (GrpcRegistry registry = registry("wrong-one")) {
            assertThatThrownBy(() -> registry.get(SIZE))
                    .hasMessageContaining("authentication failed, invalid user ID or password")
                    .hasMessageNotContaining("wrong-one");
        }
    }

    @Test
    void anAddressThatIsNoneIsNamedWithItsFlag() {
        assertThatThrownBy(
                        () -> new GrpcRegistry(Settings.of("--discovery-endpoints=ftp://there", "--discovery-token=t")))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("--discovery-endpoints: \"ftp://there\" is not a valid endpoint");
    }

    @Test
    void aClusterIsFoundWithUsers() throws Exception {
        try (GrpcRegistry registry = registry("secret")) {
            registry.put(SIZE, "1");
            switchUsersOn();
            String peer = "http://127.0.0.1:" + ServerProcess.freePort();
            Kvorum found = servers.inMemory(
                    "listen-peer-urls",
                    peer,
                    "initial-advertise-peer-urls",
                    peer,
                    "discovery-endpoints",
                    endpoint,
                    "discovery-token",
                    "t",
                    "discovery-request-timeout",
                    "90s",
                    "discovery-user",
                    "root",
                    "discovery-password",
                    "secret");
            assertThat(Http.get(found.clientEndpoint() + "/health").statusCode())
                    .isEqualTo(200);
        }
    }
}

package io.kvorum.e2e.server;

import static io.kvorum.e2e.fixtures.GrpcClient.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.WatchStream;
import io.kvorum.server.Kvorum;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rates are per hour, so no token returns during a test. */
@Timeout(60)
final class RateLimitTest {
    private static final String REFUSAL = "etcdserver: too many requests";

    private final EmbeddedServers servers = new EmbeddedServers();

    @AfterEach
    void stop() {
        servers.close();
    }

    @Test
    void allTransportsShareOneLimitAndRefusalsAreAudited(@TempDir Path directory) throws IOException {
        Path audit = directory.resolve("audit");
        Kvorum server = servers.inMemory(
                "rate-limits", "prefix=/a writes=4/h", "enable-v2", "true", "audit-log", audit.toString());
        String endpoint = server.clientEndpoint();
        try (GrpcClient client = new GrpcClient(endpoint)) {
            client.put("/a", "admitted");
            assertThat(putJson(endpoint, "").statusCode()).isEqualTo(200);
            assertThat(putV2(endpoint, "").statusCode()).isEqualTo(201);
            putEmbedded(server).join();

            assertThatThrownBy(() -> client.put("/a", "refused")).hasMessageContaining(REFUSAL);
            assertThat(putJson(endpoint, "").body()).contains(REFUSAL);
            assertThat(putV2(endpoint, "").body()).contains("\"errorCode\":300", REFUSAL);
            assertThatThrownBy(putEmbedded(server)::join).hasMessageContaining(REFUSAL);

            assertThat(client.get("/a").getKvs(0).getVersion()).isEqualTo(3);
            client.put("/b", "another prefix");
        }
        assertThat(Http.get(endpoint + "/metrics").body())
                .containsPattern("kvorum_rate_limit_refused_total\\{[^}]*prefix=\"/a\"[^}]*} 4\n");
        server.close();
        assertThat(Files.readAllLines(audit))
                .filteredOn(line -> line.contains(REFUSAL))
                .hasSize(4);
    }

    @Test
    void aRefusedWatcherLeavesTheOthersOnItsStream() {
        Kvorum server = servers.inMemory("rate-limits", "prefix=/a watches=1/h");
        try (GrpcClient client = new GrpcClient(server.clientEndpoint());
                WatchStream stream = client.watch()) {
            for (String key : List.of("/a", "/a", "/b")) {
                stream.create(WatchCreateRequest.newBuilder().setKey(bytes(key)));
            }
            assertThat(stream.next().getCanceled()).isFalse();
            WatchResponse refused = stream.next();
            assertThat(refused.getCanceled()).isTrue();
            assertThat(refused.getCancelReason()).endsWith(REFUSAL);
            assertThat(stream.next().getWatchId()).isEqualTo(1);

            client.put("/a", "event");
            assertThat(stream.next().getEventsList()).hasSize(1);
        }
    }

    @Test
    void aV2CallOnADirectoryCountsOnce() {
        String endpoint = servers.inMemory("rate-limits", "writes=2/h", "enable-v2", "true")
                .clientEndpoint();
        String directory = endpoint + "/v2/keys/d";

        assertThat(send("PUT", directory + "?dir=true&ttl=3600", "", "").statusCode())
                .isEqualTo(201);
        assertThat(send("DELETE", directory + "?recursive=true", "", "").statusCode())
                .isEqualTo(200);
        assertThat(putV2(endpoint, "").body()).contains(REFUSAL);
    }

    @Test
    void healthChecksPassWhenReadsAreRefused() {
        String endpoint = servers.inMemory("rate-limits", "reads=1/h").clientEndpoint();
        Http.post(endpoint + "/v3/kv/range", "{\"key\":\"YQ==\"}");
        assertThat(Http.post(endpoint + "/v3/kv/range", "{\"key\":\"YQ==\"}").body())
                .contains(REFUSAL);

        for (String page : List.of("/health", "/livez", "/readyz")) {
            assertThat(Http.get(endpoint + page).statusCode()).as(page).isEqualTo(200);
        }
    }

    @Test
    void aUserIsLimitedApartFromTheV2UserOfTheSameName() {
        String endpoint = servers.inMemory(
                        "rate-limits", "user=root writes=1/h", "enable-v2", "true", "bcrypt-cost", "4")
                .clientEndpoint();
        String auth = endpoint + "/v3/auth/";
        String login = "{\"name\":\"root\",\"password\":\"secret\"}";
        Http.post(auth + "user/add", login);
        Http.post(auth + "role/add", "{\"name\":\"root\"}");
        Http.post(auth + "user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        Http.post(auth + "enable", "{}");
        String token =
                Http.post(auth + "authenticate", login).body().replaceFirst(".*\"token\":\"([^\"]+)\".*\\s*", "$1");
        String basic = "Basic " + Base64.getEncoder().encodeToString("root:secret".getBytes(UTF_8));
        send("PUT", endpoint + "/v2/auth/users/root", "{\"user\":\"root\",\"password\":\"secret\"}", basic);
        send("PUT", endpoint + "/v2/auth/enable", "", basic);

        assertThat(putV2(endpoint, basic).statusCode()).isEqualTo(201);
        assertThat(putV2(endpoint, basic).body()).contains(REFUSAL);
        assertThat(putJson(endpoint, token).statusCode()).isEqualTo(200);
        assertThat(putJson(endpoint, token).body()).contains(REFUSAL);
        assertThat(putJson(endpoint, "").body()).contains("user name is empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "tracing", "rate-limit"})
    void aListedInterceptorWithoutItsSettingStopsTheStart(String name) {
        assertThatThrownBy(() -> servers.inMemory("interceptors", name))
                .isInstanceOf(ComponentException.class)
                .hasMessageContainingAll("the interceptor \"" + name + "\" has no ", ": set setting(\"");
    }

    private static HttpResponse<String> putJson(String endpoint, String token) {
        return send("POST", endpoint + "/v3/kv/put", "{\"key\":\"L2E=\"}", token);
    }

    private static HttpResponse<String> putV2(String endpoint, String authorization) {
        return send("PUT", endpoint + "/v2/keys/a?value=x", "", authorization);
    }

    private static CompletableFuture<Object> putEmbedded(Kvorum server) {
        CompletableFuture<Object> response = new CompletableFuture<>();
        server.services()
                .call(
                        RequestContext.background(Runnable::run),
                        PutRequest.newBuilder().setKey(bytes("/a")).build(),
                        Reply.of(response::complete, response::completeExceptionally));
        return response;
    }

    private static HttpResponse<String> send(String method, String url, String json, String authorization) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
        return Http.send(authorization.isEmpty() ? request : request.header("Authorization", authorization));
    }
}

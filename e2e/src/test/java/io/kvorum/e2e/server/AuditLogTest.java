package io.kvorum.e2e.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class AuditLogTest {
    @TempDir
    Path directory;

    @Test
    void writesStandInTheFileWithoutTheirValuesWhateverTheTransport() throws IOException {
        Path file = directory.resolve("audit");
        try (EmbeddedServers servers = new EmbeddedServers()) {
            String endpoint = servers.inMemory("audit-log", file.toString()).clientEndpoint();
            try (GrpcClient client = new GrpcClient(endpoint)) {
                client.put("plain\n\"key\"", "secret");
                client.get("plain\n\"key\"");
                assertThatThrownBy(() -> client.kv()
                                .put(PutRequest.newBuilder()
                                        .setKey(GrpcClient.bytes("a"))
                                        .setLease(0x1f)
                                        .build()))
                        .hasMessageContaining("requested lease not found");
            }
            Http.post(
                    endpoint + "/v3/kv/txn",
                    "{\"compare\":[{\"key\":\"/w==\",\"target\":\"VALUE\",\"value\":\"c2VjcmV0\"}],"
                            + "\"success\":[{\"request_put\":{\"key\":\"YQ==\",\"value\":\"c2VjcmV0\"}}],"
                            + "\"failure\":[{\"request_delete_range\":{\"key\":\"/w==\",\"range_end\":\"AA==\"}}]}");
        }

        List<String> lines = Files.readAllLines(file);
        assertThat(lines).hasSize(3);
        assertThat(lines.get(0))
                .matches(
                        "\\{\"ts\":\"20[^\"]+Z\",\"peer\":\"127.0.0.1:\\d+\",\"call\":\"etcdserverpb.KV.Put\",\"request\":\\{\"key\":\"plain\\\\n"
                                + "\\\\\"key\\\\\"\"},\"user\":\"\",\"result\":\"OK\"}");
        assertThat(lines.get(1))
                .endsWith("\"request\":{\"key\":\"a\",\"lease\":\"1f\"},\"user\":\"\",\"result\":\"NOT_FOUND\","
                        + "\"error\":\"etcdserver: requested lease not found\"}");
        assertThat(lines.get(2))
                .endsWith(
                        "\"call\":\"etcdserverpb.KV.Txn\",\"request\":{\"success\":[{\"request_put\":{\"key\":\"a\"}}],"
                                + "\"failure\":[{\"request_delete_range\":{\"key_base64\":\"/w==\",\"range_end\":\"\\u0000\"}}]},"
                                + "\"user\":\"\",\"result\":\"OK\",\"branch\":\"failure\"}");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void theUserIsNamedWhoeverKnowsHimWhen() throws IOException {
        Path file = directory.resolve("audit");
        try (EmbeddedServers servers = new EmbeddedServers()) {
            String api = servers.inMemory("audit-log", file.toString()).clientEndpoint() + "/v3/";
            Http.post(api + "auth/user/add", "{\"name\":\"root\",\"password\":\"secret\"}");
            Http.post(api + "auth/role/add", "{\"name\":\"root\"}");
            Http.post(api + "auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
            Http.post(api + "auth/enable", "{}");
            String answer = Http.post(api + "auth/authenticate", "{\"name\":\"root\",\"password\":\"secret\"}")
                    .body();
            String token = answer.replaceFirst(".*\"token\":\"([^\"]+)\".*\\s*", "$1");
            Http.send(HttpRequest.newBuilder(URI.create(api + "auth/disable"))
                    .header("Authorization", token)
                    .POST(HttpRequest.BodyPublishers.ofString("{}")));
        }

        List<String> lines = Files.readAllLines(file);
        assertThat(lines).hasSize(6).noneMatch(line -> line.contains("secret"));
        assertThat(lines.get(0))
                .endsWith("\"call\":\"etcdserverpb.Auth.UserAdd\",\"request\":{\"name\":\"root\"},"
                        + "\"user\":\"\",\"result\":\"OK\"}");
        assertThat(lines.get(5)).endsWith("AuthDisable\",\"request\":{},\"user\":\"root\",\"result\":\"OK\"}");
    }

    @Test
    void theV2ApiIsAuditedToo() throws IOException {
        Path file = directory.resolve("audit");
        try (EmbeddedServers servers = new EmbeddedServers()) {
            String api = servers.inMemory("audit-log", file.toString(), "enable-v2", "true")
                            .clientEndpoint() + "/v2/";
            put(api + "keys/a?value=secret", "", "");
            put(api + "keys/a?value=new&prevValue=other", "", "");
            put(api + "auth/users/root", "{\"user\":\"root\",\"password\":\"secret\"}", "");
            put(api + "auth/enable", "", "");
            put(
                    api + "auth/roles/guest",
                    "{\"role\":\"guest\",\"revoke\":{\"kv\":{\"write\":[\"/*\"]}}}",
                    "root:secret");
            put(api + "keys/b?value=secret", "", "");
            put(api + "members/ab", "{\"peerURLs\":[\"http://127.0.0.1:1\"]}", "root:secret");
        }

        List<String> lines = Files.readAllLines(file);
        assertThat(lines).noneMatch(line -> line.contains("secret"));
        assertThat(lines.stream().map(line -> line.replaceFirst(".*\"call\":", "")))
                .containsExactly(
                        "\"/v2/keys\",\"request\":{\"action\":\"SET\",\"path\":\"/a\"},\"user\":\"\",\"result\":\"OK\"}",
                        "\"/v2/keys\",\"request\":{\"action\":\"COMPARE_AND_SWAP\",\"path\":\"/a\"},\"user\":\"\","
                                + "\"result\":\"COMPARE_FAILED\",\"error\":\"Compare failed\"}",
                        "\"/v2/auth\",\"request\":{\"put_user\":{\"user\":\"root\"}},\"user\":\"\",\"result\":\"OK\"}",
                        "\"/v2/auth\",\"request\":{\"enable\":true},\"user\":\"\",\"result\":\"OK\"}",
                        "\"/v2/auth\",\"request\":{\"put_role\":{\"role\":\"guest\",\"revoke\":{\"kv\":{\"write\":\"[/*]\"}}}},"
                                + "\"user\":\"root\",\"result\":\"OK\"}",
                        "\"/v2/keys\",\"request\":{\"action\":\"SET\",\"path\":\"/b\"},\"user\":\"\","
                                + "\"result\":\"PERMISSION_DENIED\"}",
                        "\"etcdserverpb.Cluster.MemberUpdate\",\"request\":{\"ID\":\"ab\",\"peerURLs\":\"[http://127.0.0.1:1]\"},"
                                + "\"user\":\"root\",\"result\":\"NOT_FOUND\",\"error\":\"etcdserver: member not found\"}");
    }

    private static void put(String url, String json, String login) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(json));
        if (!login.isEmpty()) {
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
        }
        Http.send(request);
    }

    @Test
    void aFileThatCannotBeWrittenKeepsTheMemberFromStarting() {
        try (EmbeddedServers servers = new EmbeddedServers()) {
            assertThatThrownBy(() -> servers.inMemory(
                            "audit-log", directory.resolve("missing/audit").toString()))
                    .isInstanceOf(ComponentException.class)
                    .hasMessageContaining("cannot write the audit log");
        }
    }
}

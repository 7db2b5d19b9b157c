package io.kvorum.e2e.transports;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Streams over the JSON gateway, as {@code curl -N} sees them. */
final class HttpStreamsIT {
    private static final int READ_LIMIT_MILLISECONDS = 90_000;

    @TempDir
    static Path directory;

    private static ServerProcess server;
    private static GrpcClient client;

    @BeforeAll
    static void start() {
        server = ServerProcess.in(directory).start();
        client = new GrpcClient(server.endpoint());
    }

    @AfterAll
    static void stop() {
        client.close();
        server.close();
    }

    /** An answer that is read line by line while it goes on. */
    private record Lines(HttpURLConnection connection, BufferedReader reader) implements AutoCloseable {
        String next() throws IOException {
            return reader.readLine();
        }

        @Override
        public void close() {
            connection.disconnect();
        }
    }

    private static Lines post(ServerProcess to, String path, String body) throws IOException {
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(to.endpoint() + path).toURL().openConnection();
        connection.setReadTimeout(READ_LIMIT_MILLISECONDS);
        connection.setDoOutput(true);
        connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        boolean failed = connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
        return new Lines(
                connection,
                new BufferedReader(new InputStreamReader(
                        failed ? connection.getErrorStream() : connection.getInputStream(), StandardCharsets.UTF_8)));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String watching(String key) {
        return "{\"create_request\":{\"key\":\"" + base64(key) + "\"}}";
    }

    @Test
    void h50_h52_aWatchGoesOnAfterTheBody() throws Exception {
        try (Lines watch = post(server, "/v3/watch", watching("watched") + " {\"progress_request\":{}}")) {
            assertThat(watch.next()).startsWith("{\"result\":{\"header\":{").endsWith("\"created\":true}}");
            assertThat(watch.next()).startsWith("{\"result\":{\"header\":{");
            for (int i = 0; i < 3; i++) {
                client.put("watched", "value " + i);
                assertThat(watch.next())
                        .contains("\"events\":[{\"kv\":{\"key\":\"" + base64("watched") + "\"")
                        .endsWith("\"value\":\"" + base64("value " + i) + "\"}}]}}");
            }
        }
        Await.until(
                () -> "the watcher stays though its client has left",
                () -> Http.metric(server.endpoint(), "etcd_debugging_mvcc_watcher_total") == 0);
    }

    @Test
    void h53_renewalsEndWithTheBody() throws Exception {
        String granted = Http.post(server.endpoint() + "/v3/lease/grant", "{\"ID\":\"123\",\"TTL\":60}")
                .body();
        assertThat(granted).contains("\"ID\":\"123\"");
        try (Lines renewals = post(server, "/v3/lease/keepalive", "{\"ID\":\"123\"}{\"ID\":\"7\"}")) {
            assertThat(renewals.next()).endsWith("\"ID\":\"123\",\"TTL\":\"60\"}}");
            assertThat(renewals.next()).endsWith("\"ID\":\"7\"}}");
            assertThat(renewals.next()).isNull();
        }
    }

    @Test
    void h56_aSnapshotEndsWithItsDigest() throws Exception {
        try (Lines snapshot = post(server, "/v3/maintenance/snapshot", "{}")) {
            String last = null;
            long size = 0;
            for (String line = snapshot.next(); line != null; line = snapshot.next()) {
                String blob = line.replaceAll(".*\"blob\":\"([^\"]*)\".*", "$1");
                size += Base64.getDecoder().decode(blob).length;
                last = blob;
            }
            assertThat(size % 512).isEqualTo(32);
            assertThat(Base64.getDecoder().decode(last)).hasSize(32);
        }
    }

    @Test
    void r376_anObserverHearsOfTheNextLeader() throws Exception {
        String name = "{\"name\":\"" + base64("election") + "\"";
        Http.post(server.endpoint() + "/v3/election/campaign", name + ",\"value\":\"" + base64("one") + "\"}");
        try (Lines observer = post(server, "/v3/election/observe", name + "}")) {
            assertThat(observer.next()).contains("\"value\":\"" + base64("one") + "\"");
        }
    }

    @Test
    void h62_anErrorIsALineToo() throws Exception {
        try (Lines refused = post(server, "/v3/watch", "{\"create_request\":{}} no JSON")) {
            assertThat(refused.connection().getResponseCode()).isEqualTo(400);
        }
        try (ServerProcess other = ServerProcess.in(Files.createDirectory(directory.resolve("other")))
                        .start();
                Lines watch = post(other, "/v3/watch", watching("a"))) {
            assertThat(watch.next()).contains("\"created\":true");
            other.signal("TERM");
            assertThat(watch.next()).isEqualTo("{\"error\":{\"code\":14,\"message\":\"etcdserver: server stopped\"}}");
            assertThat(watch.next()).isNull();
        }
    }
}

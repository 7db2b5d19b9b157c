package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.examples.atonce.AtOncePlugin;
import io.kvorum.examples.sameprocess.SameProcessPlugin;
import io.kvorum.examples.singlefile.SingleFilePlugin;
import io.kvorum.examples.tcp.TcpPlugin;
import io.kvorum.examples.wholefile.WholeFilePlugin;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.FreePorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plug-ins of the pages serve in a whole server. */
final class PluginExamplesIT {
    private static final String PUT = "{\"key\": \"Zm9v\", \"value\": \"YmFy\"}";
    private static final String GET = "{\"key\": \"Zm9v\"}";

    @TempDir
    Path directory;

    @Test
    void logAndStorageKeepWhatWasPutOverARestart() throws Exception {
        Kvorum.Builder builder = Kvorum.embedded()
                .plugin(new SingleFilePlugin())
                .plugin(new WholeFilePlugin())
                .dataDirectory(directory.resolve("data"))
                .setting("wal", "single-file")
                .setting("storage", "whole-file")
                .port(0);
        try (Kvorum server = builder.start()) {
            post(server, "kv/put", PUT);
        }
        try (Kvorum server = builder.start()) {
            assertThat(post(server, "kv/range", GET)).contains("\"value\":\"YmFy\"");
        }
    }

    @Test
    void consensusAndPeerTransportServeOneMember() throws Exception {
        Kvorum.Builder atOnce = Kvorum.embedded()
                .plugin(new AtOncePlugin())
                .inMemory()
                .setting("consensus", "at-once")
                .port(0);
        assertPutAndGet(atOnce);
        assertPutAndGet(Kvorum.embedded()
                .plugin(new SameProcessPlugin())
                .inMemory()
                .setting("peer-transport", "same-process")
                .port(0));
    }

    /** The example has no metrics of etcd's, so the server counts. The gRPC transport keeps its own, which know about dropped messages. */
    @ParameterizedTest
    @CsvSource({"tcp, Messages to a peer that was not connected.", "grpc, Messages to a peer that were dropped."})
    void aClusterWithTlsServesAndCountsItsTraffic(String transport, String help) throws Exception {
        Map<String, String> urls =
                Map.of("a", "https://127.0.0.1:" + FreePorts.next(), "b", "https://127.0.0.1:" + FreePorts.next());
        List<CompletableFuture<Kvorum>> members = urls.keySet().stream()
                .map(name -> Kvorum.embedded()
                        .plugin(new TcpPlugin())
                        .cluster(name, urls)
                        .dataDirectory(directory.resolve(name))
                        .setting("peer-transport", transport)
                        .setting("peer-auto-tls", "true")
                        .setting("election-timeout", "5000")
                        .port(0)
                        .startAsync())
                .toList();
        try (Kvorum one = members.get(0).get(3, TimeUnit.MINUTES);
                Kvorum two = members.get(1).get(3, TimeUnit.MINUTES)) {
            post(one, "kv/put", PUT);
            assertThat(post(two, "kv/range", GET)).contains("\"value\":\"YmFy\"");
            HttpRequest metrics = HttpRequest.newBuilder(URI.create(one.clientEndpoint() + "/metrics"))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(metrics, BodyHandlers.ofString())
                            .body())
                    .contains(
                            "etcd_network_peer_sent_failures_total " + help,
                            "etcd_network_peer_round_trip_time_seconds_count")
                    .containsPattern("etcd_network_peer_sent_bytes_total\\{To=\\S+ [1-9]")
                    .containsPattern("etcd_network_peer_received_bytes_total\\{From=\\S+ [1-9]");
        }
    }

    private static void assertPutAndGet(Kvorum.Builder builder) throws Exception {
        try (Kvorum server = builder.start()) {
            post(server, "kv/put", PUT);
            assertThat(post(server, "kv/range", GET)).contains("\"value\":\"YmFy\"");
        }
    }

    private static String post(Kvorum server, String call, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.clientEndpoint() + "/v3/" + call))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }
}

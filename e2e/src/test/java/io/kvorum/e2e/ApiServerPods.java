package io.kvorum.e2e;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Creates, watches and lists pods through the API server's REST API; kubectl is too slow for thousands of them. */
final class ApiServerPods {
    private static final int CONCURRENT_CREATES = 16;
    private static final Pattern ROW = Pattern.compile("\"cells\":\\[\"([^\"]+)\"");

    /** The API server indents its error responses. */
    private static final Pattern CONTINUE = Pattern.compile("\"continue\": ?\"([^\"]+)\"");

    /** Makes the stored pod about 12 kB, with its {@code managedFields}. */
    private static final String VARIABLES = IntStream.range(0, 56)
            .mapToObj(i -> "{\"name\": \"SERVICE_ENDPOINT_%d\", \"value\": \"https://%s.example.com/%s\"}"
                    .formatted(i, UUID.randomUUID(), UUID.randomUUID()))
            .collect(joining(","));

    private static final String POD = """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s"},
             "spec": {"containers": [{"name": "app", "image": "registry.example.com/app:1", "env": [%s]}]}}""";

    private final String token = UUID.randomUUID().toString();
    private final Path tokenFile;
    private final String url;
    private final HttpClient http;

    /** @param directory that of the {@link KubeadmNode} */
    ApiServerPods(Path directory, int port) throws IOException, GeneralSecurityException {
        tokenFile = Files.writeString(directory.resolve("tokens.csv"), token + ",load,load,system:masters\n");
        url = "https://localhost:" + port + "/api/v1/namespaces/default/pods";
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream ca = Files.newInputStream(directory.resolve("pki/ca.crt"))) {
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(ca));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        http = HttpClient.newBuilder().sslContext(tls).build();
    }

    /** Without its watch cache for pods, the API server passes every list and watch on to the store. */
    List<String> apiServerFlags() {
        return List.of("--token-auth-file=" + tokenFile, "--watch-cache-sizes=pods#0");
    }

    void create(List<String> names) {
        for (int from = 0; from < names.size(); from += CONCURRENT_CREATES) {
            List<CompletableFuture<HttpResponse<String>>> responses =
                    names.subList(from, Math.min(names.size(), from + CONCURRENT_CREATES)).stream()
                            .map(name -> request("")
                                    .header("Content-Type", "application/json")
                                    .POST(BodyPublishers.ofString(POD.formatted(name, VARIABLES))))
                            .map(request -> http.sendAsync(request.build(), BodyHandlers.ofString()))
                            .toList();
            responses.stream()
                    .map(CompletableFuture::join)
                    .forEach(response -> assertThat(response.statusCode())
                            .as(response.body())
                            .isEqualTo(201));
        }
    }

    /** The name of the pod in each event, as the events arrive. Fails on an event that has no pod. */
    Stream<String> watch() throws IOException, InterruptedException {
        HttpResponse<Stream<String>> response = http.send(request("&watch=true").build(), BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body().map(event -> {
            Matcher row = ROW.matcher(event);
            assertThat(row.find()).as(event).isTrue();
            return row.group(1);
        });
    }

    List<String> list(int pageSize) throws IOException, InterruptedException {
        List<String> names = new ArrayList<>();
        String from = "";
        while (true) {
            HttpResponse<String> page = http.send(
                    request("&limit=" + pageSize + "&continue=" + from).build(), BodyHandlers.ofString());
            // 410: the list's revision was compacted, and the response says how to continue at the current one.
            assertThat(page.statusCode()).as(page.body()).isIn(200, 410);
            ROW.matcher(page.body()).results().forEach(row -> names.add(row.group(1)));
            Matcher next = CONTINUE.matcher(page.body());
            if (!next.find()) {
                return names;
            }
            from = next.group(1);
        }
    }

    /** Asks for table rows instead of whole pods, which would cost the test more than the store. */
    private HttpRequest.Builder request(String query) {
        return HttpRequest.newBuilder(URI.create(url + "?includeObject=None" + query))
                .timeout(Duration.ofSeconds(90))
                .header("Authorization", "Bearer " + token)
                .header("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io");
    }
}

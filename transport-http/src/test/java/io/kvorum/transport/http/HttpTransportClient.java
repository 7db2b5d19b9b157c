package io.kvorum.transport.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.tck.client.TransportClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** A client of the contract kit that speaks JSON to the gateway, and takes an answer only when it is asked to read. */
final class HttpTransportClient implements TransportClient {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Map<String, String> headers = new HashMap<>();
    private final Socket watchers = new Socket();
    private final URI url;
    private CompletableFuture<HttpResponse<InputStream>> answer = new CompletableFuture<>();
    private BufferedReader lines;

    HttpTransportClient(URI url) {
        this.url = url;
    }

    private void post(String path, String json) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(url.resolve("/v3/" + path)).POST(BodyPublishers.ofString(json));
        headers.forEach(request::header);
        answer = client.sendAsync(request.build(), BodyHandlers.ofInputStream());
        lines = null;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void put(String key, String value) {
        post("kv/put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}");
    }

    @Override
    public void get(String key) {
        post("kv/range", "{\"key\":\"" + base64(key) + "\"}");
    }

    @Override
    public void watch(String key) {
        post("watch", "{\"create_request\":{\"key\":\"" + base64(key) + "\"}}");
    }

    /** Over a plain socket, because the JDK's client does not tell when the server stops reading. */
    @Override
    public void addWatcher(String key) throws IOException {
        String head = "";
        if (!watchers.isConnected()) {
            watchers.connect(new InetSocketAddress(url.getHost(), url.getPort()));
            head = "POST /v3/watch HTTP/1.1\r\nHost: test\r\nTransfer-Encoding: chunked\r\n\r\n";
        }
        String json = "{\"create_request\":{\"key\":\"" + base64(key) + "\"}}\n";
        String chunk = Integer.toHexString(json.length()) + "\r\n" + json + "\r\n";
        watchers.getOutputStream().write((head + chunk).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String read() throws IOException {
        if (lines == null) {
            lines = new BufferedReader(new InputStreamReader(body(), StandardCharsets.UTF_8));
        }
        String line = lines.readLine();
        if (line == null) {
            throw new IOException("the answer has ended");
        }
        Map<String, String> fields = fields(line);
        if (fields.containsKey("code")) {
            throw KvorumException.withText(
                    StatusCode.ofNumber(Integer.parseInt(fields.get("code"))), fields.get("message"));
        }
        if (fields.containsKey("created")) {
            return read();
        }
        return new String(Base64.getDecoder().decode(fields.getOrDefault("value", "")), StandardCharsets.UTF_8);
    }

    private InputStream body() throws IOException {
        try {
            return answer.get().body();
        } catch (ExecutionException | InterruptedException | CancellationException none) {
            throw new IOException(none);
        }
    }

    /** The fields of all objects in a text, by name. */
    private static Map<String, String> fields(String text) throws IOException {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser parser = JSON.createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue() && parser.currentName() != null) {
                    fields.put(parser.currentName(), parser.getText());
                }
            }
        }
        return fields;
    }

    @Override
    public void useToken(String token) {
        headers.put("Authorization", token);
    }

    @Override
    public void useTimeout(Duration timeout) {
        headers.put("Grpc-Timeout", timeout.toMillis() + "m");
    }

    @Override
    public void close() {
        try {
            watchers.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        if (!answer.cancel(true)) {
            answer.thenAccept(HttpTransportClient::hangUp);
        }
    }

    private static void hangUp(HttpResponse<InputStream> begun) {
        try {
            begun.body().close();
        } catch (IOException gone) {
            // The server was faster.
        }
    }
}

package io.kvorum.e2e.transports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Clients of the gateway that hear an answer before they say the next thing. */
final class GatewayConversationTest {
    private static final String WATCH_A = "{\"create_request\":{\"key\":\"YQ==\",\"watch_id\":\"7\"}}";
    private static final String WATCH_B = "{\"create_request\":{\"key\":\"Yg==\",\"watch_id\":\"8\"}}";
    private static final String CLOSED = "closed with status ";

    private static EmbeddedServers servers;
    private static URI endpoint;

    @BeforeAll
    static void start() {
        servers = new EmbeddedServers();
        endpoint = URI.create(servers.inMemory().clientEndpoint());
    }

    @AfterAll
    static void stop() {
        servers.close();
    }

    /** What a page hears, message by message. */
    private static final class Heard implements WebSocket.Listener {
        private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
        private final StringBuilder message = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            message.append(part);
            if (last) {
                messages.add(message.toString());
                message.setLength(0);
            }
            socket.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            messages.add(CLOSED + status);
            return null;
        }

        String next() throws InterruptedException {
            return messages.poll(90, TimeUnit.SECONDS);
        }
    }

    private static WebSocket open(URI server, String path, Heard heard, String... headers) {
        WebSocket.Builder builder = HttpClient.newHttpClient().newWebSocketBuilder();
        for (int i = 0; i < headers.length; i += 2) {
            builder.header(headers[i], headers[i + 1]);
        }
        return builder.buildAsync(URI.create("ws://" + server.getAuthority() + path), heard)
                .join();
    }

    @Test
    void h51_whatIsAskedLaterIsAnsweredLater() throws Exception {
        try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
            socket.setSoTimeout(90_000);
            BufferedReader answer =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            say(socket, "POST /v3/watch HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            chunk(socket, WATCH_A);
            assertThat(line(answer)).contains("\"watch_id\":\"7\",\"created\":true");
            chunk(socket, " " + WATCH_B.substring(0, 20));
            chunk(socket, WATCH_B.substring(20) + "\n");
            assertThat(line(answer)).contains("\"watch_id\":\"8\",\"created\":true");
            chunk(socket, "nonsense");
            assertThat(line(answer)).startsWith("{\"error\":{\"code\":3,");
        }
    }

    /** Had the head been sent, it could not tell of the error. */
    @Test
    void h54h55_theHeadWaitsForTheFirstAnswer() throws Exception {
        try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
            socket.setSoTimeout(90_000);
            BufferedReader answer =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            say(socket, "POST /v3/watch HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            chunk(socket, "{}");
            chunk(socket, "nonsense");
            assertThat(answer.readLine()).isEqualTo("HTTP/1.1 400 Bad Request");
            assertThat(line(answer)).contains("\"code\":3,");
        }
    }

    /** Who reads lines finds the error where every other one of a stream is. */
    @Test
    void h29_h62_aStreamWhoseTimeIsOverEndsWithALineToo() throws Exception {
        HttpResponse<String> silent = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(endpoint.resolve("/v3/election/observe"))
                                .header("Grpc-Timeout", "30m")
                                .POST(BodyPublishers.ofString("{\"name\":\"YQ==\"}"))
                                .build(),
                        BodyHandlers.ofString());
        assertThat(silent.statusCode()).isEqualTo(504);
        assertThat(silent.body()).isEqualTo("{\"error\":{\"code\":4,\"message\":\"context deadline exceeded\"}}\n");
    }

    private static void say(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void chunk(Socket socket, String text) throws IOException {
        say(socket, Integer.toHexString(text.length()) + "\r\n" + text + "\r\n");
    }

    /** The next line of JSON, without what HTTP puts around. */
    private static String line(BufferedReader answer) throws IOException {
        String line = answer.readLine();
        while (line != null && !line.startsWith("{")) {
            line = answer.readLine();
        }
        return line;
    }

    @Test
    void h57_aPageWatchesAndAsksForMore() throws Exception {
        Heard heard = new Heard();
        WebSocket page = open(endpoint, "/v3/watch", heard);
        page.sendText(WATCH_A, true).join();
        assertThat(heard.next()).startsWith("{\"result\":{").contains("\"watch_id\":\"7\",\"created\":true");
        page.sendText(WATCH_B.substring(0, 9), false).join();
        page.sendText(WATCH_B.substring(9), true).join();
        assertThat(heard.next()).contains("\"watch_id\":\"8\",\"created\":true");
        Http.post(endpoint + "/v3/kv/put", "{\"key\":\"Yg==\",\"value\":\"MQ==\"}");
        assertThat(heard.next()).contains("\"watch_id\":\"8\",\"events\":[").doesNotEndWith("\n");
        page.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
        assertThat(heard.next()).isEqualTo(CLOSED + WebSocket.NORMAL_CLOSURE);
        Await.until(
                () -> "the watchers stay though their page has gone",
                () -> Http.metric(endpoint.toString(), "etcd_debugging_mvcc_watcher_total") == 0);
    }

    @Test
    void h57_aCallIsOneQuestionAndOneAnswer() throws Exception {
        Heard heard = new Heard();
        open(endpoint, "/v3/kv/put", heard).sendText("{\"key\":\"Yw==\"}", true).join();
        assertThat(heard.next()).startsWith("{\"header\":{");
        assertThat(heard.next()).isEqualTo(CLOSED + WebSocket.NORMAL_CLOSURE);
        Heard refusal = new Heard();
        open(endpoint, "/v3/kv/put", refusal).sendText("{\"key\":7}", true).join();
        assertThat(refusal.next()).startsWith("{\"code\":3,");
    }

    @Test
    void h57_aLongAnswerIsOneMessage() throws Exception {
        String value = "YWFh".repeat(100_000);
        Http.post(endpoint + "/v3/kv/put", "{\"key\":\"bG9uZw==\",\"value\":\"" + value + "\"}");
        Heard heard = new Heard();
        open(endpoint, "/v3/kv/range", heard)
                .sendText("{\"key\":\"bG9uZw==\"}", true)
                .join();
        assertThat(heard.next()).contains(value).endsWith("}");
        assertThat(heard.next()).isEqualTo(CLOSED + WebSocket.NORMAL_CLOSURE);
    }

    @Test
    void h57_aPathWithABrokenEscapeIsRefused() throws Exception {
        try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
            socket.setSoTimeout(90_000);
            say(
                    socket,
                    "GET /v3/%zz HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n");
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .startsWith("HTTP/1.1 400 Bad Request\r\n");
        }
    }

    @Test
    void pagesOfForeignOriginsHearNothing() {
        Kvorum guarded = servers.inMemory("cors", "https://friend.example");
        URI server = URI.create(guarded.clientEndpoint());
        open(server, "/v3/watch", new Heard(), "Origin", "https://friend.example")
                .abort();
        open(server, "/v3/watch", new Heard(), "Origin", "http://" + server.getAuthority())
                .abort();
        assertThatThrownBy(() -> open(server, "/v3/watch", new Heard(), "Origin", "https://stranger.example"))
                .cause()
                .isInstanceOfSatisfying(
                        WebSocketHandshakeException.class,
                        refused ->
                                assertThat(refused.getResponse().statusCode()).isEqualTo(403));
    }
}

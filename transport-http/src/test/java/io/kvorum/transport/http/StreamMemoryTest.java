package io.kvorum.transport.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.Await;
import io.kvorum.tck.client.ScriptedWatch;
import io.kvorum.transport.http.exchange.HttpSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The memory that streams of the gateway hold for slow clients and for services without demand. */
@Timeout(120)
class StreamMemoryTest {
    private static final String CREATE = "{\"create_request\":{\"key\":\"YQ==\"}}";
    private static final int SECONDS = 60;

    private final TestNode node = new TestNode(Config.defaults(HttpSettings.KEYS), "http");
    private final Socket client = new Socket();

    @BeforeEach
    void connect() throws IOException {
        node.transports.get(0).serve(node.services.builder().build());
        InetSocketAddress address = node.address();
        client.setReceiveBufferSize(4096);
        client.connect(address);
    }

    @AfterEach
    void close() throws Exception {
        client.close();
        node.close();
    }

    private ScriptedWatch watch() throws Exception {
        send("POST /v3/watch HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n" + chunk(CREATE));

        ScriptedWatch watch = node.services.watches().take();
        assertThat(watch.calls().take()).isEqualTo("CREATE_REQUEST");
        return watch;
    }

    private static String chunk(String text) {
        return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
    }

    private void send(String text) throws IOException {
        client.getOutputStream().write(text.getBytes(US_ASCII));
    }

    /** A text frame whose mask is zero. */
    private void sendFrame(String text) throws IOException {
        client.getOutputStream()
                .write(ByteBuffer.allocate(6 + text.length())
                        .put((byte) 0x81)
                        .put((byte) (0x80 | text.length()))
                        .putInt(0)
                        .put(text.getBytes(US_ASCII))
                        .array());
    }

    @Test
    void aResponseThatTheClientDoesNotReadIsCharged() throws Exception {
        ScriptedWatch watch = watch();
        int bytes = 5 << 20;
        watch.send(ScriptedWatch.change("k", "x".repeat(bytes)));
        assertThat(node.memory.taken()).isGreaterThan(bytes);

        client.close();
        Await.until(() -> node.memory.taken() == 0, SECONDS, "the release of the memory");
    }

    @Test
    void aResponseWaitsForMemoryAndReleasesItWhenSent() throws Exception {
        ScriptedWatch watch = watch();
        WatchAnswer change = ScriptedWatch.change("k", "x".repeat(100_000));
        node.memory.takeAnyway(node.memory.bytesMax());
        assertThat(watch.sink().offer(change)).isFalse();

        node.memory.give(node.memory.bytesMax());
        watch.send(change);
        CompletableFuture<Void> reading =
                CompletableFuture.runAsync(this::readEverything, task -> new Thread(task).start());
        Await.until(() -> node.memory.taken() == 0, SECONDS, "the release of the memory");
        client.close();
        reading.get();
    }

    private void readEverything() {
        try {
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // By the test.
        }
    }

    @Test
    void cli13_requestsAtTheEndOfTheBodyWaitForDemand() throws Exception {
        ScriptedWatch watch = watch();
        watch.setDemand(0);
        send(chunk(CREATE.repeat(3)) + chunk(""));
        assertThreeRequestsWaitForDemand(watch);
    }

    @Test
    void cli13_messagesOfAWebSocketWaitForDemand() throws Exception {
        send("""
                GET /v3/watch HTTP/1.1\r
                Host: x\r
                Connection: Upgrade\r
                Upgrade: websocket\r
                Sec-WebSocket-Version: 13\r
                Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
                \r
                """);
        ScriptedWatch watch = node.services.watches().take();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) client.getInputStream().read());
        }
        watch.setDemand(0);
        for (int i = 0; i < 3; i++) {
            sendFrame(CREATE);
        }
        assertThreeRequestsWaitForDemand(watch);
    }

    private void assertThreeRequestsWaitForDemand(ScriptedWatch watch) throws InterruptedException {
        Await.until(() -> node.memory.taken() > 0 || watch.unwantedRequests() > 0, SECONDS, "the requests");
        for (int i = 0; i < 3; i++) {
            assertThat(watch.calls()).isEmpty();
            watch.setDemand(1);
            assertThat(watch.calls().take()).isEqualTo("CREATE_REQUEST");
        }
        assertThat(watch.unwantedRequests()).isZero();
        Await.until(() -> node.memory.taken() == 0, SECONDS, "the release of the memory");
    }
}

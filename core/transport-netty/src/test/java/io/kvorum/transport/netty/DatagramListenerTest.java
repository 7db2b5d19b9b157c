package io.kvorum.transport.netty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Kv;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.tck.Await;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.tck.client.FixedClientContext;
import io.kvorum.tck.client.ScriptedServices;
import io.kvorum.tck.sim.RecordedMetrics;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The listener service's rules for datagrams, with epoll and with NIO. The contract test of the DNS example checks the CLI rules. */
@Timeout(300)
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {true, false})
final class DatagramListenerTest {
    private static final int SECONDS = 60;

    private final boolean nativeTransport;
    private final MemoryBudget budget = new MemoryBudget(64 << 20);
    private final ScriptedServices services = new ScriptedServices();
    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger openHandlers = new AtomicInteger();
    private final CompletableFuture<Connection> waiting = new CompletableFuture<>();
    private volatile Cancellable timer;
    private ThreadedRuntime runtime;
    private FixedClientContext context;
    private ClientTransport transport;
    private InetSocketAddress server;

    /** Not connected, because the JDK then sends no empty datagram. */
    private DatagramSocket client;

    DatagramListenerTest(boolean nativeTransport) {
        this.nativeTransport = nativeTransport;
    }

    /** The first byte is a command. Other datagrams are answered with their length. */
    private final class Handler implements ConnectionHandler {
        private final Connection connection;

        Handler(Connection connection) {
            this.connection = connection;
            openHandlers.incrementAndGet();
        }

        @Override
        public void onBytes(ByteBuffer input) {
            switch (input.hasRemaining() ? input.get(0) : 0) {
                case 'G' -> get(() -> get(() -> send("found")));
                case 'A' -> {
                    connection.useToken("token");
                    get(() -> {
                        connection.useOwnIdentity();
                        get(() -> send("found"));
                    });
                }
                case 'T' -> throw new StackOverflowError("planted");
                case 'W' -> connection.openStream(connection.service(Watch.class)::open, (WatchAnswer event) -> {});
                case 'L' -> connection.write(new byte[70_000]);
                case 'S' -> {
                    timer = connection.schedule(Duration.ofHours(1), () -> send("timer"));
                    waiting.complete(connection);
                }
                default -> send(Integer.toString(input.remaining()));
            }
        }

        private void get(Runnable then) {
            connection.call(
                    connection.service(Kv.class)::range,
                    RangeRequest.getDefaultInstance(),
                    (RangeAnswer found) -> then.run());
        }

        private void send(String text) {
            connection.write(text.getBytes(ISO_8859_1));
        }

        @Override
        public void onError(KvorumException error) {
            send(error.status().label());
        }

        @Override
        public void onClose() {
            openHandlers.decrementAndGet();
        }
    }

    @BeforeEach
    void serve(@TempDir Path directory) throws IOException {
        runtime = new ThreadedRuntime(directory, budget, new Clock() {
            @Override
            public long nanoseconds() {
                return now.get();
            }

            @Override
            public long wallMilliseconds() {
                return 0;
            }
        });
        context = new FixedClientContext(runtime, List.of(), 1024);
        ListenerSettings settings = new ListenerSettings(1, nativeTransport, 2, 2, Duration.ofSeconds(SECONDS));
        context.shared(ClientListener.class, () -> new ClientListener(List.of(), metrics(), budget, settings));
        transport = context.listenForDatagrams(
                ListenUrls.datagramSetting("urls", "test", 0).parse("test://127.0.0.1:0"), Handler::new);
        transport.bind();
        transport.serve(services.builder().build());
        client = new DatagramSocket();
        client.setSoTimeout(SECONDS * 1000);
        server = new InetSocketAddress(
                "127.0.0.1", URI.create(transport.boundUrls().get(0)).getPort());
    }

    @AfterEach
    void everythingIsReleased() {
        client.close();
        transport.close();
        try {
            awaitIdle();
        } finally {
            context.close();
            runtime.close();
        }
    }

    @Test
    void lis8_aHandlerReceivesAWholeDatagramOfAnySize() throws IOException {
        for (int length : new int[] {0, 1, 9000}) {
            assertThat(exchange("x".repeat(length))).isEqualTo(Integer.toString(length));
        }
        assertThat(exchange("G")).isEqualTo("found");
        awaitIdle();
        assertThat(metrics().count("kvorum_listener_datagrams_received_total", "protocol", "test"))
                .isEqualTo(4);
    }

    @Test
    void lis8_aTimerKeepsTheConnectionOpenForOtherThreads() throws IOException {
        send("S");
        Connection connection = Await.result(waiting);
        assertThatThrownBy(() -> connection.write(new byte[1])).isInstanceOf(IllegalStateException.class);

        connection.execute(() -> connection.write(new byte[] {'e'}));
        assertThat(receive()).isEqualTo("e");
        assertThat(openHandlers).hasValue(1);
        timer.cancel();
        awaitIdle();
    }

    @Test
    void aCallCarriesTheSendersAddressAndTheCurrentToken() throws IOException {
        assertThat(exchange("A")).isEqualTo("found");

        RequestContext first = services.contexts().remove();
        assertThat(first.peerAddress()).isEqualTo("127.0.0.1:" + client.getLocalPort());
        assertThat(first.token()).contains("token");
        assertThat(services.contexts().remove().token()).isEmpty();
    }

    @Test
    void lis9_aCallIsCancelledAtItsDeadline() throws Exception {
        RequestContext call = holdCall();
        assertThat(call.deadlineNanos()).isEqualTo(TimeUnit.SECONDS.toNanos(5));

        now.set(call.deadlineNanos());
        assertThat(receive()).isEqualTo("DeadlineExceeded");
        awaitIdle();
        assertThat(call.cancelled()).isTrue();
    }

    @Test
    void lis10_datagramsBeyondTheLimitAreDroppedUntilOthersEnd() throws Exception {
        for (int i = 0; i < DatagramListener.IN_PROGRESS_MAX; i++) {
            holdCall();
        }
        assertThat(budget.taken()).isGreaterThan(DatagramListener.IN_PROGRESS_MAX);
        send("x");
        awaitDropped("busy");

        // Another socket, because the errors of the held calls fill the buffer of this one.
        try (DatagramSocket flooded = client) {
            client = new DatagramSocket();
            client.setSoTimeout(SECONDS * 1000);
            now.set(DatagramListener.TIMEOUT.toNanos());
            awaitIdle();
        }
        assertThat(exchange("x")).isEqualTo("1");
    }

    @Test
    void lis10_aDatagramWithoutMemoryAndAResponseThatIsTooLargeAreDropped() throws IOException {
        budget.takeAnyway(budget.bytesMax());
        send("x");
        awaitDropped("memory");
        budget.give(budget.bytesMax());

        send("L");
        awaitDropped("unsent");
        assertThat(exchange("xx")).isEqualTo("2");
    }

    @Test
    void lis6_aHandlerThatThrowsLosesOnlyItsDatagram() throws IOException {
        send("T");
        send("W");

        assertThat(exchange("x")).isEqualTo("1");
        Await.until(
                () -> metrics().count("kvorum_listener_handler_failures_total", "protocol", "test") == 2,
                SECONDS,
                "both failures");
    }

    @Test
    void tlsIsRefused() {
        assertThatThrownBy(() -> ListenUrls.datagramSetting("urls", "test", 0).parse("tests://127.0.0.1:0"))
                .hasMessageContaining("UDP does not support TLS");
        ListenUrls urls = ListenUrls.setting("urls", "other", 0).parse("others://127.0.0.1:0");
        assertThatThrownBy(context.listenForDatagrams(urls, Handler::new)::bind)
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("UDP does not support TLS");
    }

    private RequestContext holdCall() throws Exception {
        services.onRange((request, reply) -> {});
        send("G");
        RequestContext call = services.contexts().poll(SECONDS, TimeUnit.SECONDS);
        assertThat(call).isNotNull();
        return call;
    }

    private void awaitIdle() {
        Await.until(
                () -> budget.taken() == 0
                        && openHandlers.get() == 0
                        && metrics().gauge("kvorum_listener_datagrams", "protocol", "test") == 0,
                SECONDS,
                "the end of all handlers, and the release of their memory");
    }

    private void awaitDropped(String reason) {
        Await.until(
                () -> metrics().count("kvorum_listener_datagrams_dropped_total", "protocol", "test", "reason", reason)
                        == 1,
                SECONDS,
                "a drop: " + reason);
    }

    private RecordedMetrics metrics() {
        return (RecordedMetrics) runtime.metrics();
    }

    private String exchange(String request) throws IOException {
        send(request);
        return receive();
    }

    private void send(String request) throws IOException {
        client.send(new DatagramPacket(request.getBytes(ISO_8859_1), request.length(), server));
    }

    private String receive() throws IOException {
        DatagramPacket response = new DatagramPacket(new byte[100], 100);
        client.receive(response);
        return new String(response.getData(), 0, response.getLength(), ISO_8859_1);
    }
}

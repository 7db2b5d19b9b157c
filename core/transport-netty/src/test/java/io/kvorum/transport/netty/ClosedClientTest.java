package io.kvorum.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.tck.Await;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.tck.client.FixedClientContext;
import io.kvorum.tck.client.ScriptedServices;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LIS-7 with a service that responds late: the connection is reset while most of its requests are still buffered. */
@Timeout(300)
@Tag("slow")
final class ClosedClientTest {
    private static final int SECONDS = 60;
    private static final int REQUESTS = 100;
    private static final byte ECHO = 1;

    private final MemoryBudget budget = new MemoryBudget(64 << 20);
    private final ScriptedServices services = new ScriptedServices();
    private final BlockingQueue<Reply<PutAnswer>> replies = new LinkedBlockingQueue<>();
    private final AtomicInteger closedHandlers = new AtomicInteger();

    @TempDir
    Path directory;

    private ThreadedRuntime runtime;
    private FixedClientContext context;
    private ClientTransport transport;
    private Socket bystander;

    /** Each byte but {@link #ECHO} is a put. */
    private final class Handler implements ConnectionHandler {
        private final Connection connection;

        Handler(Connection connection) {
            this.connection = connection;
        }

        @Override
        public void onBytes(ByteBuffer input) {
            byte[] request = {input.get()};
            if (request[0] == ECHO) {
                connection.write(request);
            } else {
                Kv kv = connection.service(Kv.class);
                connection.call(kv::put, PutRequest.getDefaultInstance(), done -> connection.write(request));
            }
        }

        @Override
        public void onError(KvorumException error) {
            throw error;
        }

        @Override
        public void onClose() {
            closedHandlers.incrementAndGet();
        }
    }

    @AfterEach
    void allMemoryIsReleased() throws IOException {
        bystander.close();
        transport.close();
        try {
            Await.until(() -> budget.taken() == 0, SECONDS, "the release of all memory");
        } finally {
            context.close();
            runtime.close();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void lis7_allRequestsAreHandled(boolean epoll, boolean reset) throws IOException {
        serve(epoll);
        sendAndClose(reset);

        for (int i = 0; i < REQUESTS; i++) {
            respondLate();
        }

        Await.until(() -> closedHandlers.get() == 1, SECONDS, "onClose");
        assertThat(services.requests()).hasSize(REQUESTS);
    }

    @Test
    void lis7_aCallThatNeverEndsIsCancelled() throws IOException {
        RequestContext call = callAfterTheReset();

        Await.until(call::cancelled, SECONDS, "the cancellation");
        assertThat(closedHandlers).hasValue(1);
    }

    @Test
    void closingTheTransportEndsTheRemainingRequests() throws IOException {
        RequestContext call = callAfterTheReset();

        transport.close();

        Await.until(call::cancelled, SECONDS, "the cancellation");
        Await.until(() -> closedHandlers.get() == 2, SECONDS, "onClose");
        assertThat(services.requests()).hasSize(4);
    }

    private RequestContext callAfterTheReset() throws IOException {
        serve(true);
        sendAndClose(false);
        for (int i = 0; i < 3; i++) {
            respondLate();
        }
        Await.until(() -> services.contexts().size() == 4, SECONDS, "the fourth call");
        return List.copyOf(services.contexts()).get(3);
    }

    private void serve(boolean epoll) throws IOException {
        runtime = new ThreadedRuntime(directory, budget);
        context = new FixedClientContext(runtime, List.of(), 1024);
        ListenerSettings settings = new ListenerSettings(1, epoll, 8, 8, Duration.ofSeconds(SECONDS));
        context.shared(ClientListener.class, () -> new ClientListener(List.of(), runtime.metrics(), budget, settings));
        services.onPut((request, reply) -> replies.add(reply));
        transport = context.listen(ListenUrls.setting("urls", "test", 0).parse("test://127.0.0.1:0"), Handler::new);
        transport.bind();
        transport.serve(services.builder().build());
        bystander = connect();
    }

    private void sendAndClose(boolean reset) throws IOException {
        try (Socket client = connect()) {
            client.setSoLinger(reset, 0);
            client.getOutputStream().write(new byte[REQUESTS]);
        }
    }

    /** The round trips make the only event loop poll its sockets, so it has seen any reset before the call completes. */
    private void respondLate() throws IOException {
        Await.until(() -> !replies.isEmpty() || closedHandlers.get() > 0, SECONDS, "the next call");
        for (int i = 0; i < 2; i++) {
            bystander.getOutputStream().write(ECHO);
            assertThat(bystander.getInputStream().read()).isEqualTo(ECHO);
        }
        assertThat(closedHandlers)
                .as("handlers closed after %d requests", services.requests().size())
                .hasValue(0);
        replies.remove().complete(new PutAnswer(ScriptedServices.HEADER, null));
    }

    private Socket connect() throws IOException {
        Socket socket =
                new Socket("127.0.0.1", URI.create(transport.boundUrls().get(0)).getPort());
        socket.setSoTimeout(SECONDS * 1000);
        return socket;
    }
}

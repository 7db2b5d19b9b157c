package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kvorum.api.error.Retry;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Dial;
import io.kvorum.client.http2.Endpoint;
import io.kvorum.client.http2.FakeMember;
import io.kvorum.client.http2.Http2Connection;
import io.kvorum.client.http2.Http2Stream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Keepalive, GOAWAY and cancellation, on every kind of connection. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@ParameterizedClass
@ValueSource(strings = {"http", "https", "unix", "unixs"})
@Tag("slow")
final class ChannelTest {
    private static final Duration SOON = Duration.ofNanos(1);
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration NEVER = Duration.ofDays(1);
    private static final int CANCEL = 8;
    private static final PutResponse DONE =
            PutResponse.newBuilder().setHeader(FakeMember.HEADER).build();
    private static final TlsOptions TLS = TlsOptions.usual().withoutVerification();

    private static ServerSocketFactory secureSockets = ServerSocketFactory.getDefault();

    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

    @Parameter
    String scheme = "";

    private FakeMember member;
    private UnixRelay relay;
    private Endpoint endpoint;
    private Http2Connection connection;

    @BeforeAll
    static void createCertificate(@TempDir Path directory) throws Exception {
        secureSockets = SelfSignedSockets.create(directory);
    }

    @BeforeEach
    void connect(@TempDir Path directory) throws Exception {
        member = scheme.endsWith("s") ? new FakeMember(secureSockets) : new FakeMember();
        member.on("Echo", call -> call.send(DONE));
        Endpoint tcp = Endpoint.of(member.endpoint(), false);
        Path file = directory.resolve("socket");
        relay = new UnixRelay(file, tcp.addresses().get(0));
        endpoint = Endpoint.of(scheme + "://" + (scheme.startsWith("unix") ? file : tcp.authority()), false);
        connection =
                new Dial(endpoint, new ClientTls(TLS, warning -> {})).connect(endpoint.addresses(), Deadline.NEVER);
    }

    @AfterEach
    void close() throws IOException {
        resumed.complete(true);
        connection.close();
        connection.join();
        relay.close();
        member.close();
    }

    @Test
    void anUnansweredPingFailsTheConnection() {
        connection.tend(SOON, SOON);
        connection.tend(SOON, SOON);
        assertThat(connection.usable()).as("without a call").isTrue();

        member.onHeaders = resumed::join;
        Http2Stream stream = call("Echo");
        connection.tend(SOON, NEVER);
        connection.tend(SOON, NEVER);
        assertThat(connection.usable()).as("after the ping").isTrue();

        connection.tend(SOON, SOON);
        EtcdException lost = catchThrowableOfType(EtcdException.class, () -> read(stream));
        assertThat(lost.text()).contains("did not respond to a keepalive ping");
        assertThat(lost.retry()).isEqualTo(Retry.UNKNOWN_OUTCOME);
    }

    @Test
    void thatAlsoHoldsIfEveryCallTimesOutBeforeThePingDoes() {
        member.onHeaders = resumed::join;
        for (int i = 0; i < 2; i++) {
            try (Http2Stream abandoned = call("Echo")) {
                connection.tend(SOON, SOON);
            }
        }
        assertThat(connection.usable()).isFalse();
    }

    @Test
    void goAwayFailsOnlyTheCallsThatTheServerHasNotProcessed() {
        member.on("Leave", call -> call.leave(call.number() - 2, "too_many_pings"));
        Http2Stream earlier = call("Echo");
        read(earlier);
        assertThat(connection.takeTooManyPings()).isFalse();

        EtcdException refused = catchThrowableOfType(EtcdException.class, () -> read(call("Leave")));
        assertThat(refused.text()).contains("too_many_pings");
        assertThat(refused.retry()).isEqualTo(Retry.SAFE);
        assertThat(connection.takeTooManyPings()).isTrue();
        assertThat(connection.usable()).isFalse();
        earlier.send(new byte[0], true, Deadline.NEVER);
        read(earlier);
    }

    @Test
    void aCancellationReachesTheServerAndKeepsTheConnection() throws Exception {
        CompletableFuture<FakeMember.Call> received = new CompletableFuture<>();
        member.on("Range", received::complete).on("Put", DONE);
        try (EtcdClient client = EtcdClient.to(List.of(endpoint.name()))
                .tls(TLS)
                .connectTimeout(NEVER)
                .timeout(NEVER)
                .build()) {
            CompletableFuture<?> result = client.async(() -> client.get("key"));
            FakeMember.Call call = received.get();
            int connections = member.connections();
            result.cancel(true);

            assertThat(call.reset.get()).isEqualTo(CANCEL);
            assertThat(client.put("key", "value")).isEqualTo(7);
            assertThat(member.connections()).isEqualTo(connections);
        }
    }

    @Test
    void aBlockedWriteEndsAtADeadlineAnInterruptOrACancellationAndFailsNoOtherCall() throws Exception {
        Http2Stream other = call("Echo");
        read(other);
        Http2Stream stream = stallServer();
        assertThatThrownBy(() -> flood(stream, Deadline.in(SHORT))).hasMessageContaining("deadline exceeded");

        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> flood(stream, Deadline.NEVER)).hasMessageContaining("context canceled");
        assertThat(Thread.interrupted()).isTrue();

        FutureTask<Boolean> cancelled = blocked(() -> flood(stream, Deadline.NEVER));
        stream.close();
        cancelled.get();

        FutureTask<Boolean> sent = blocked(() -> other.send(new byte[0], true, Deadline.NEVER));
        Semaphore unblocked = new Semaphore(0);
        connection.onUnblocked(unblocked::release);
        resumed.complete(true);
        sent.get();
        while (connection.isBlocked()) {
            unblocked.acquire();
        }
        read(call("Echo"));
        read(other);
    }

    /** Returns when the task waits or has ended. */
    private static FutureTask<Boolean> blocked(Runnable task) throws InterruptedException {
        FutureTask<Boolean> result = new FutureTask<>(task, true);
        Thread thread = new Thread(result);
        thread.start();
        while (thread.getState() == Thread.State.RUNNABLE) {
            thread.join(1);
        }
        return result;
    }

    /** Each message fits into one frame, so none is cut off. */
    private static void flood(Http2Stream stream, Deadline deadline) {
        for (int i = 0; i < 4_000; i++) {
            stream.send(new byte[16_000], false, deadline);
        }
    }

    /** Returns a call after whose first response the server stops reading. */
    private Http2Stream stallServer() {
        member.on("Stall", call -> {
            if (!resumed.isDone()) {
                call.openWindows();
                call.send(DONE);
                resumed.join();
            }
        });
        Http2Stream stream = call("Stall");
        read(stream);
        return stream;
    }

    private Http2Stream call(String method) {
        Http2Stream stream = Objects.requireNonNull(connection.tryOpen("test/" + method, Map.of(), Deadline.NEVER));
        stream.send(new byte[0], false, Deadline.NEVER);
        return stream;
    }

    private static void read(Http2Stream stream) {
        assertThat(stream.next(Deadline.NEVER, Integer.MAX_VALUE)).isEqualTo(DONE.toByteArray());
    }
}

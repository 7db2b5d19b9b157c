package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.http2.FakeMember;
import io.kvorum.client.keys.Keys;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class AsyncCallsTest {
    private static final PutRequest PUT = PutRequest.getDefaultInstance();
    private static final PutResponse DONE =
            PutResponse.newBuilder().setHeader(FakeMember.HEADER).build();

    /** The calls that a member has received and not responded to. */
    private final BlockingQueue<FakeMember.Call> held = new LinkedBlockingQueue<>();

    private final List<EtcdClient> clients = new ArrayList<>();
    private FakeMember first;
    private FakeMember second;

    @BeforeEach
    void start() throws IOException {
        first = new FakeMember().on("Put", held::add).on("Range", RangeResponse.getDefaultInstance());
        second = new FakeMember().on("Put", DONE).on("Range", RangeResponse.getDefaultInstance());
    }

    @AfterEach
    void stop() throws IOException {
        clients.forEach(EtcdClient::close);
        first.close();
        second.close();
    }

    private EtcdClient build(ClientBuilder builder) {
        EtcdClient client = builder.build();
        clients.add(client);
        return client;
    }

    private EtcdClient toFirst() {
        return build(TestClients.to(first.endpoint()));
    }

    private EtcdClient toBoth() {
        return build(TestClients.to(first.endpoint(), second.endpoint()).balanced(false));
    }

    private static EtcdException failureOf(CompletableFuture<?> call) {
        return (EtcdException) Objects.requireNonNull(catchThrowable(call::join).getCause());
    }

    static List<String> clientThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("etcd-client"))
                .toList();
    }

    @Test
    void waitingCallsHoldNoThreads() throws Exception {
        EtcdClient client = toFirst();
        first.on("Lock", held::add);
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < 250; i++) {
            calls.add(client.kv().putAsync(PUT));
            calls.add(client.lock().lockAsync(LockRequest.getDefaultInstance()));
        }
        List<FakeMember.Call> received = new ArrayList<>();
        while (received.size() < calls.size()) {
            received.add(held.take());
        }

        assertThat(clientThreads()).hasSizeLessThan(50);

        for (FakeMember.Call call : received) {
            call.complete(DONE);
        }
        calls.forEach(CompletableFuture::join);
    }

    @Test
    void dependentStagesMayBlockAndUseTheClient() throws Exception {
        EtcdClient client = toFirst();
        Keys<String, String> keys = Keys.strings(client);
        CompletableFuture<Void> allRunning = new CompletableFuture<>();
        AtomicInteger running = new AtomicInteger();
        List<CompletableFuture<Void>> stages = Stream.generate(() -> keys.putAsync("a", "1")
                        .thenRun(() -> {
                            assertThat(client.get("a")).isEmpty();
                            assertThat(keys.getAsync("a").join()).isEmpty();
                            if (running.incrementAndGet() == 20) {
                                allRunning.complete(null);
                            }
                            allRunning.join();
                        }))
                .limit(20)
                .toList();

        for (int i = 0; i < 20; i++) {
            held.take().complete(DONE);
        }

        stages.forEach(CompletableFuture::join);
    }

    @Test
    void aRefusedWriteGoesToAnotherMember() {
        first.on("Put", FakeMember.Call::refuse);

        assertThat(toBoth().kv().putAsync(PUT).join()).isEqualTo(DONE);
        assertThat(first.count("Put")).isEqualTo(1);
    }

    @Test
    void aCallBacksOffAndRetriesItsOnlyMember() {
        AtomicInteger attempts = new AtomicInteger();
        first.on("Put", call -> {
            if (attempts.incrementAndGet() < 3) {
                call.fail(14, "etcdserver: no leader");
            } else {
                call.complete(DONE);
            }
        });

        assertThat(toFirst().kv().putAsync(PUT).join()).isEqualTo(DONE);
        assertThat(attempts).hasValue(3);
    }

    @Test
    void aWriteWhoseResponseIsLostIsNotRepeatedButAReadIs() {
        first.on("Put", FakeMember.Call::cut).on("Range", FakeMember.Call::cut);

        assertThat(failureOf(toBoth().kv().putAsync(PUT)).retry()).isEqualTo(Retry.UNKNOWN_OUTCOME);
        assertThat(Keys.strings(toBoth()).getAsync("a").join()).isEmpty();

        assertThat(second.count("Put")).isZero();
        assertThat(first.count("Range")).isEqualTo(1);
    }

    @Test
    void theLateResponseOfAReadCountsAfterItWentToAnotherMember() throws Exception {
        first.on("Range", held::add);
        second.on("Range", held::add);
        // Each endpoint's share of the timeout is a quarter of a second.
        String[] endpoints = new String[200];
        Arrays.fill(endpoints, second.endpoint());
        endpoints[0] = first.endpoint();
        EtcdClient client = build(TestClients.to(endpoints).timeout(Duration.ofSeconds(50)));

        var read = Keys.strings(client).getAsync("a");
        FakeMember.Call late = held.take();
        FakeMember.Call further = held.take();
        late.complete(row("late"));

        assertThat(read.join()).contains("late");
        further.reset.get();
    }

    private static RangeResponse row(String value) {
        return RangeResponse.newBuilder()
                .addKvs(KeyValue.newBuilder().setValue(ByteString.copyFromUtf8(value)))
                .build();
    }

    @Test
    void manyCallsShareOneLoginAndOneRenewalOfIt() {
        AtomicInteger logins = new AtomicInteger();
        first.on(
                        "Authenticate",
                        call -> call.complete(AuthenticateResponse.newBuilder()
                                .setToken("token-" + logins.incrementAndGet())
                                .build()))
                .on("Put", call -> {
                    if ("token-2".equals(call.headers.get("token"))) {
                        call.complete(DONE);
                    } else {
                        call.fail(16, "etcdserver: invalid auth token");
                    }
                });
        EtcdClient client = build(TestClients.to(first.endpoint()).user("alice", "wonder"));

        Stream.generate(() -> client.kv().putAsync(PUT)).limit(50).toList().forEach(CompletableFuture::join);

        assertThat(logins).hasValue(2);
    }

    @Test
    void cancellingResetsTheStream() throws Exception {
        CompletableFuture<Long> put = Keys.strings(toFirst()).putAsync("a", "1");
        FakeMember.Call received = held.take();

        put.cancel(false);

        assertThat(received.reset.get()).isEqualTo(8);
    }

    @Test
    void aCallWithoutAResponseFailsAtItsDeadline() {
        EtcdClient client = toFirst();
        client.get("connected");

        EtcdException failure =
                failureOf(client.within(Duration.ofMillis(100)).kv().putAsync(PUT));

        assertThat(failure.status()).isEqualTo(StatusCode.DEADLINE_EXCEEDED);
    }

    @Test
    void aStalledLoginDelaysNoTimeoutAndEndsWhenItsCallIsCancelled() throws Exception {
        first.on("Authenticate", held::add).on("Put", DONE);
        EtcdClient client = build(TestClients.to(first.endpoint()).user("alice", "wonder"));
        CompletableFuture<?> stalled = client.kv().putAsync(PUT);
        FakeMember.Call login = held.take();

        client.kv().putAsync(PUT).cancel(false);
        EtcdException expired =
                failureOf(client.within(Duration.ofMillis(50)).kv().putAsync(PUT));
        CompletableFuture<?> patient = client.kv().putAsync(PUT);
        stalled.cancel(false);
        login.reset.get();
        held.take().complete(AuthenticateResponse.newBuilder().setToken("t").build());
        patient.join();

        assertThat(expired.status()).isEqualTo(StatusCode.DEADLINE_EXCEEDED);
        assertThat(expired.retry()).isEqualTo(Retry.SAFE);
        assertThat(first.count("Put")).isEqualTo(1);
    }

    @Test
    void aMemberThatDoesNotReadDelaysNoCallToAnother() throws Exception {
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        CountDownLatch paused = new CountDownLatch(1);
        EtcdClient client = toBoth();
        client.get("connected");
        first.on("Put", DONE).onHeaders = () -> {
            paused.countDown();
            resumed.join();
        };
        CompletableFuture<Long> large =
                Keys.strings(client.at(first.endpoint())).putAsync("a", "x".repeat(200_000));
        paused.await();

        assertThat(client.at(second.endpoint()).kv().putAsync(PUT).join()).isEqualTo(DONE);

        resumed.complete(null);
        assertThat(large.join()).isEqualTo(7);
    }

    @Test
    void aSupplierThatHangsBlocksNoCallerAndIsAskedOnce() {
        CompletableFuture<String> token = new CompletableFuture<>();
        Semaphore asked = new Semaphore(0);
        first.on("Put", DONE);
        EtcdClient client = build(TestClients.to(first.endpoint()).tokenSupplier(() -> {
            asked.release();
            return token.join();
        }));
        CompletableFuture<?> cancelled = client.kv().putAsync(PUT);
        asked.acquireUninterruptibly();
        CompletableFuture<?> patient = client.kv().putAsync(PUT);
        cancelled.cancel(false);

        assertThat(failureOf(client.within(Duration.ofMillis(50)).kv().putAsync(PUT))
                        .retry())
                .isEqualTo(Retry.SAFE);
        assertThat(asked.availablePermits()).isZero();

        token.complete("t");
        patient.join();
        assertThat(first.calls).singleElement().matches(call -> "t".equals(call.headers.get("token")));
    }

    /** The requests exceed what the sockets can buffer. */
    @Test
    void callsWaitForACongestedConnectionWithoutBlockingTheirCaller() {
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        first.on("Put", DONE).on("Range", call -> {
            call.openWindows();
            call.complete(RangeResponse.getDefaultInstance());
            resumed.join();
        });
        EtcdClient client = toFirst();
        client.get("stalls the member");
        PutRequest large = PutRequest.newBuilder()
                .setValue(ByteString.copyFrom(new byte[60_000]))
                .build();

        var puts = Stream.generate(() -> client.kv().putAsync(large)).limit(300).toList();
        puts.get(299).cancel(false);
        resumed.complete(null);

        puts.subList(0, 299).forEach(CompletableFuture::join);
        assertThat(first.connections()).isOne();
    }

    @Test
    void aResponseMayExceedTheWindowButNotTheLimit() {
        String large = "x".repeat(3_000_000);
        first.on("Range", row(large));
        second.on("Range", row("x".repeat(100)));
        EtcdClient limited = build(TestClients.to(second.endpoint()).largestAnswer(99));

        assertThat(Keys.strings(toFirst()).getAsync("a").join()).contains(large);
        assertThat(failureOf(Keys.strings(limited).getAsync("a"))).hasMessageContaining("larger than max");
    }

    @Test
    void aFullBufferHoldsBackFurtherCallsUntilOneEnds() throws Exception {
        first.on("Lock", DONE);
        EtcdClient client = build(TestClients.to(first.endpoint()).asyncBuffer(2 * AsyncBuffer.OVERHEAD));
        client.get("connected"); // calls that wait for a connection may be overtaken
        CompletableFuture<?> one = client.kv().putAsync(PUT);
        CompletableFuture<?> two = client.kv().putAsync(PUT);

        EtcdException full = failureOf(client.within(Duration.ofMillis(50)).kv().putAsync(PUT));
        assertThat(full.status()).isEqualTo(StatusCode.RESOURCE_EXHAUSTED);
        assertThat(full.retry()).isEqualTo(Retry.SAFE);
        assertThat(client.get("blocking calls need no room")).isEmpty();
        client.lock().lockAsync(LockRequest.getDefaultInstance()).join();

        // Larger than the whole buffer, so it needs both to end.
        var large = client.async(
                () -> Keys.strings(client).putAsync("a", "x".repeat(10_000)).join());
        held.take().complete(DONE);
        one.join();
        FakeMember.Call cancelled = held.take();
        two.cancel(false);
        FakeMember.Call admitted = held.take();
        assertThat(cancelled.reset).isDone();
        admitted.complete(DONE);
        assertThat(large.join()).isEqualTo(7);
    }

    @Test
    void aCallThatIsInterruptedBeforeItStartsIsSafeToRetry() {
        EtcdClient client = toFirst();

        Thread.currentThread().interrupt();
        CompletableFuture<?> put = client.kv().putAsync(PUT);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(failureOf(put).retry()).isEqualTo(Retry.SAFE);
    }

    @Test
    void aFenceGuardsAnAsynchronousPut() {
        first.on("Txn", TxnResponse.getDefaultInstance());

        var put = Keys.strings(toFirst()).guardedBy(Compare::getDefaultInstance).putAsync("a", "1");

        assertThat(catchThrowable(put::join)).hasCauseInstanceOf(FencedException.class);
    }

    @Test
    void closingFailsSentAndRetryingAndLaterCalls() throws Exception {
        second.close();
        EtcdClient client = toBoth();
        CompletableFuture<?> sent = client.at(first.endpoint()).kv().putAsync(PUT);
        CompletableFuture<?> retrying = client.at(second.endpoint()).kv().putAsync(PUT);
        held.take();

        client.close("the test is over");

        assertThat(failureOf(sent).retry()).isEqualTo(Retry.UNKNOWN_OUTCOME);
        assertThat(failureOf(retrying).retry()).isEqualTo(Retry.SAFE);
        assertThat(List.of(sent, retrying, client.kv().putAsync(PUT)))
                .allSatisfy(call -> assertThat(failureOf(call)).hasMessage("the test is over"));
    }

    @Test
    void aDependentStageMayCloseTheClient() throws Exception {
        EtcdClient client = toFirst();
        client.get("connected"); // calls that wait for a connection may be overtaken
        CompletableFuture<Void> closing = client.kv().putAsync(PUT).thenRun(client::close);
        CompletableFuture<?> other = client.kv().putAsync(PUT);

        held.take().complete(DONE);

        closing.join();
        assertThat(failureOf(other)).hasMessageContaining("closed");
    }
}

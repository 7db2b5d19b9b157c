package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.FakeMember;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The life of a call against a model. The seed chooses the call, the member's reply to each attempt, and a cancellation, close or deadline
 * that races with them. The model gives the outcomes and the attempts that any schedule allows. {@code -Dkvorum.client.seeds} sets the number of seeds.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class CallLifeTest {
    private static final String METHOD = "test/Call";
    private static final String CLOSED = "the test has closed it";
    private static final PutResponse DONE =
            PutResponse.newBuilder().setHeader(FakeMember.HEADER).build();

    private enum Reply {
        RESPOND,
        REJECT,
        SILENCE,
        /** The connection is lost after the member may have applied the request. */
        CUT,
        REFUSE,
        EXPIRED_TOKEN
    }

    private enum Stop {
        NONE,
        CANCEL,
        CLOSE,
        DEADLINE
    }

    private enum Outcome {
        RESPONSE,
        REJECTED,
        UNAVAILABLE,
        CANCELLED,
        CLOSED,
        TIMED_OUT
    }

    @AutoClose
    private final FakeMember member = new FakeMember()
            .on("Txn", TxnResponse.getDefaultInstance())
            .on("Authenticate", AuthenticateResponse.newBuilder().setToken("t").build());

    private final List<Reply> script = new ArrayList<>();
    private final List<FakeMember.Call> attempts = new CopyOnWriteArrayList<>();
    private final Semaphore arrivals = new Semaphore(0);
    private final BlockingQueue<Optional<Throwable>> ends = new LinkedBlockingQueue<>();

    CallLifeTest() throws IOException {}

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("kvorum.client.seeds", 80));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCallEndsOnceAsTheModelAllowsAndLeavesNothingBehind(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        boolean writes = random.nextBoolean();
        boolean blocking = random.nextBoolean();
        Set<Outcome> allowed = writeScript(random, writes);
        Stop stop = Stop.values()[random.nextInt(allowed.isEmpty() ? 1 : 0, Stop.values().length)];
        allowed.addAll(outcomesOf(stop));
        // The large request exceeds the member's window, so that it can be stopped while it is being sent.
        PutRequest request = PutRequest.newBuilder()
                .setValue(ByteString.copyFrom(new byte[random.nextInt(4) == 0 ? 100_000 : 1]))
                .build();
        Optional<Throwable> failure;
        try (EtcdClient client = client()) {
            if (random.nextBoolean()) {
                roundTrip(client);
            }
            Duration timeout = stop == Stop.DEADLINE ? Duration.ofNanos(1L << random.nextInt(14, 27)) : Duration.ZERO;
            MethodCalls calls = client.within(timeout).methods();
            Running call = blocking ? startBlocking(calls, writes, request) : startAsync(calls, writes, request);
            if (stop == Stop.CANCEL || stop == Stop.CLOSE) {
                arrivals.acquire(random.nextInt(script.size() + 1));
                (stop == Stop.CANCEL ? call.cancel() : (Runnable) () -> client.close(CLOSED)).run();
            }

            failure = ends.take();
            Outcome seen = call.result()
                    .handle((response, thrown) -> response == null ? outcomeOf(thrown) : outcomeOf(response))
                    .get();
            assertThat(seen).isIn(allowed);
            assertThat(failure.map(CallLifeTest::outcomeOf).orElse(Outcome.RESPONSE))
                    .matches(reported -> reported == seen || seen == Outcome.CANCELLED, "is reported as " + seen);
            if (stop != Stop.CLOSE) {
                assertNothingIsLeft(client);
            }
        }
        assertThat(ends).isEmpty();
        assertThat(attempts.size())
                .isBetween(stop == Stop.NONE || failure.isEmpty() ? script.size() : 0, script.size());
        if (writes && failure.orElse(null) instanceof EtcdException thrown && thrown.retry() == Retry.SAFE) {
            assertThat(script.subList(0, attempts.size())).doesNotContain(Reply.RESPOND, Reply.SILENCE, Reply.CUT);
        }
    }

    /** Adds replies up to one that ends the call. Returns the outcome if nothing stops it: none after silence. */
    private Set<Outcome> writeScript(SplittableRandom random, boolean writes) {
        Set<Outcome> outcome = EnumSet.noneOf(Outcome.class);
        while (outcome.isEmpty() && !script.contains(Reply.SILENCE)) {
            Reply reply = Reply.values()[random.nextInt(script.size() < 2 ? Reply.values().length : 3)];
            script.add(reply);
            outcome.addAll(
                    switch (reply) {
                        case RESPOND -> Set.of(Outcome.RESPONSE);
                        case REJECT -> Set.of(Outcome.REJECTED);
                        case CUT -> writes ? Set.of(Outcome.UNAVAILABLE) : Set.of();
                        case SILENCE, REFUSE, EXPIRED_TOKEN -> Set.of();
                    });
        }
        return outcome;
    }

    /** A call without time for another attempt reports the failure of its last one. */
    private static Set<Outcome> outcomesOf(Stop stop) {
        return switch (stop) {
            case NONE -> Set.of();
            case CANCEL -> Set.of(Outcome.CANCELLED);
            case CLOSE -> Set.of(Outcome.CLOSED);
            case DEADLINE -> Set.of(Outcome.TIMED_OUT, Outcome.UNAVAILABLE);
        };
    }

    private EtcdClient client() {
        member.on("Call", this::reply);
        return TestClients.to(member.endpoint())
                .user("alice", "wonder")
                .asyncBuffer(1)
                .listener(new ClientListener() {
                    @Override
                    public void callEnded(EndedCall call) {
                        if (call.method().equals(METHOD)) {
                            ends.add(call.failure());
                        }
                    }
                })
                .build();
    }

    private void reply(FakeMember.Call attempt) throws IOException {
        attempts.add(attempt);
        arrivals.release();
        switch (script.get(Math.min(attempts.size(), script.size()) - 1)) {
            case RESPOND -> attempt.complete(DONE);
            case REJECT -> attempt.fail(3, ErrorCode.EMPTY_KEY.text());
            case CUT -> attempt.cut();
            case REFUSE -> attempt.refuse();
            case EXPIRED_TOKEN -> attempt.fail(16, ErrorCode.INVALID_AUTH_TOKEN.text());
            case SILENCE -> {}
        }
    }

    private record Running(CompletableFuture<PutResponse> result, Runnable cancel) {}

    private static Running startAsync(MethodCalls calls, boolean writes, PutRequest request) {
        CompletableFuture<PutResponse> result = writes
                ? calls.changeAsync(METHOD, request, PutResponse.parser())
                : calls.readAsync(METHOD, request, PutResponse.parser());
        return new Running(result, () -> result.cancel(false));
    }

    private static Running startBlocking(MethodCalls calls, boolean writes, PutRequest request) {
        CompletableFuture<PutResponse> result = new CompletableFuture<>();
        Thread caller = new Thread(() -> {
            try {
                result.complete(
                        writes
                                ? calls.change(METHOD, request, PutResponse.parser())
                                : calls.read(METHOD, request, PutResponse.parser()));
            } catch (RuntimeException failure) {
                result.completeExceptionally(failure);
            }
        });
        caller.start();
        return new Running(result, caller::interrupt);
    }

    /** Needs the login and the whole buffer, and returns when the member has read all earlier frames. */
    private static void roundTrip(EtcdClient client) {
        client.kv().txnAsync(TxnRequest.getDefaultInstance()).join();
    }

    private void assertNothingIsLeft(EtcdClient client) throws Exception {
        roundTrip(client);
        int sent = attempts.size();
        if (sent > 0 && script.get(sent - 1) == Reply.SILENCE) {
            assertThat(attempts.get(sent - 1).reset).isDone();
        }
        roundTrip(client);
        assertThat(attempts).hasSize(sent);
    }

    private static Outcome outcomeOf(PutResponse response) {
        assertThat(response).isEqualTo(DONE);
        return Outcome.RESPONSE;
    }

    private static Outcome outcomeOf(Throwable thrown) {
        if (thrown instanceof CancellationException) {
            return Outcome.CANCELLED;
        }
        EtcdException failure = (EtcdException) thrown;
        return switch (failure.status()) {
            case CANCELED -> Outcome.CANCELLED;
            case DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED -> Outcome.TIMED_OUT;
            case INVALID_ARGUMENT -> Outcome.REJECTED;
            case UNAVAILABLE -> failure.text().equals(CLOSED) ? Outcome.CLOSED : Outcome.UNAVAILABLE;
            default -> throw new AssertionError("the model has no such outcome", failure);
        };
    }
}

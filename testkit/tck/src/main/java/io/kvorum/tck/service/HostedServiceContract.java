package io.kvorum.tck.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/**
 * The rules for services (SVC-1 to SVC-5, and SVC-13 to SVC-15), on a real in-memory member with authentication enabled. It needs the test
 * dependency {@code io.kvorum:kvorum-embedded}. Each scenario gets a new member, where the callers and the service's own user have the
 * role {@code root}.
 *
 * <p>For SVC-3, the kit also calls each stream as a user without roles and as one with all permissions. It signals {@code onReady}, sends the
 * sample three times and half-closes the stream; after each step it waits for the inner calls, and for timers of up to a second. A response
 * fails the test if it follows from keys that another context has read or written. The tasks and timers that a call starts count as that
 * call's until it ends. The kit changes no keys meanwhile, so it does not see what a service does with later watch events.
 * Experimental until a third-party service uses it.
 *
 * @since 1.15
 */
@Experimental
public abstract class HostedServiceContract extends ServiceContract {
    /** The streaming RPCs of each test class, to save a member in each test. */
    private static final Map<Class<?>, List<Rpc<?, ?, ?>>> DECLARED = new ConcurrentHashMap<>();

    /** Calls the member as {@code root}. */
    @FunctionalInterface
    public interface Client {
        /**
         * Calls a unary method of the service or of etcd, and waits for it. An error fails the test.
         *
         * @param method as in gRPC, such as {@code etcdserverpb.KV/Put}
         * @return the encoded response
         */
        ByteString call(String method, Message request);
    }

    /**
     * A request for each method, by its name in the {@code .proto} file. After {@link #prepare}, a unary one must succeed five times, and
     * that of a stream must cause a response. A stream of requests gets its sample once, and for SVC-3 three times, which may fail it.
     */
    @Override
    protected abstract Map<String, Message> sampleRequests();

    /** Stores what the samples need, on each new member. */
    protected void prepare(Client root) {}

    /** More settings of the member, by flag name. {@code services} selects other services from the class path. */
    protected Map<String, String> memberSettings() {
        return Map.of();
    }

    /** The service calls the member instead. */
    @Override
    protected final Services innerServices() {
        return super.innerServices();
    }

    @Override
    MemberHost create() {
        ServiceFactory factory = factory();
        MemberHost host = new MemberHost(factory, config(factory), memberSettings());
        try {
            host.prepare(this);
        } catch (RuntimeException | AssertionError failure) {
            host.stop();
            throw failure;
        }
        return host;
    }

    private List<Rpc<?, ?, ?>> streamingRpcs() {
        return DECLARED.computeIfAbsent(getClass(), type -> {
            try (MemberHost host = create()) {
                return host.rpcs().stream()
                        .filter(rpc -> !(rpc.call() instanceof Rpc.Unary))
                        .toList();
            }
        });
    }

    @Override
    Map<String, Message> unarySamples() {
        Map<String, Message> samples = new HashMap<>(sampleRequests());
        streamingRpcs().forEach(rpc -> samples.remove(rpc.method().getName()));
        return samples;
    }

    private void forEachStream(BiConsumer<Rpc<?, ?, ?>, Message> scenario) {
        for (Rpc<?, ?, ?> rpc : streamingRpcs()) {
            Message sample = sampleRequests().get(rpc.method().getName());
            if (sample == null) {
                abort("the stream " + rpc.fullName() + " has no sample request (SVC-13)");
            } else {
                scenario.accept(rpc, sample);
            }
        }
    }

    private static StreamCall openAndAwait(MemberHost host, Rpc<?, ?, ?> rpc, Message request, String user) {
        StreamCall stream = host.open(rpc, request, user, true);
        stream.awaitResponseOrEnd();
        return stream;
    }

    @Test
    void required_svc13_everyStreamHasASampleAndResponds() {
        assertThat(streamingRpcs())
                .map(rpc -> rpc.method().getName())
                .as("the streaming methods, which need an entry in sampleRequests()")
                .allMatch(sampleRequests()::containsKey);
        forEachStream((rpc, request) -> {
            try (MemberHost host = create()) {
                StreamCall stream = openAndAwait(host, rpc, request, ALICE);
                assertThat(stream.error()).as("the error of %s", rpc.fullName()).isEmpty();
                assertThat(stream.responses())
                        .as("the responses of %s", rpc.fullName())
                        .isNotEmpty();
            }
        });
    }

    @Test
    void required_svc13_aFailedInnerCallDoesNotLeaveAStreamWaiting() {
        forEachStream((rpc, request) -> {
            List<InnerCalls.Call> innerCalls;
            try (MemberHost host = create()) {
                openAndAwait(host, rpc, request, ALICE);
                innerCalls = List.copyOf(host.inner().calls());
            }
            for (InnerCalls.Call failed : innerCalls) {
                try (MemberHost host = create()) {
                    host.inner().failWith(call -> call.number() == failed.number(), ErrorCode.TIMEOUT);
                    openAndAwait(host, rpc, request, ALICE);
                }
            }
        });
    }

    @Test
    void required_svc3_aCallerWithoutPermissionGetsNoStreamOfKeys() {
        forEachStream((rpc, request) -> {
            try (MemberHost host = create()) {
                openAndAwait(host, rpc, request, ALICE);
                if (host.inner().usedKeys()) {
                    assertThat(openAndAwait(host, rpc, request, MemberHost.GUEST)
                                    .responses())
                            .as("the responses of %s to a user without roles", rpc.fullName())
                            .isEmpty();
                }
            }
        });
    }

    @Test
    void required_svc3_aStreamRespondsOnlyWithResultsOfItsCaller() {
        forEachStream((rpc, request) -> {
            MemberHost host = create();
            try {
                // The guest comes first, so that all results until then were obtained for it.
                for (String user : List.of(MemberHost.GUEST, ALICE)) {
                    assertThat(host.exercise(rpc, request, user).leaked().size())
                            .as(
                                    "the number of responses of %s to the user %s that follow an inner call with another context, such as ownContext()",
                                    rpc.fullName(), user)
                            .isZero();
                }
            } finally {
                // A repeated sample may break other rules.
                host.discard();
            }
        });
    }

    @Test
    void required_svc14_aRefusedResponseIsOfferedAgain() {
        forEachStream((rpc, request) -> {
            try (MemberHost host = create()) {
                StreamCall stream = host.open(rpc, request, ALICE, false);
                stream.awaitBackPressure();
                stream.resume();
                stream.awaitResponseOrEnd();
                if (!stream.refused().isEmpty()) {
                    assertThat(stream.responses())
                            .as("the responses of %s to a client that was not ready at first", rpc.fullName())
                            .startsWith(stream.refused().get(0));
                }
            }
        });
    }

    @Test
    void required_svc15_cancelledStreamsLeaveNothingBehind() {
        forEachStream((rpc, request) -> {
            try (MemberHost host = create()) {
                // The first stream may start something that later ones share, so only growth counts.
                long atRest = resourcesAfterCancelling(host, openAndAwait(host, rpc, request, ALICE));
                for (int more = 0; more < 3; more++) {
                    openAndAwait(host, rpc, request, ALICE).cancel();
                }
                Await.until(
                        () -> host.resources() <= atRest,
                        ServiceUnderTest.CALL_SECONDS,
                        "the timers and inner streams of " + rpc.fullName() + " to be cancelled");
            }
        });
    }

    private static long resourcesAfterCancelling(MemberHost host, StreamCall stream) {
        stream.cancel();
        return Await.result(CompletableFuture.supplyAsync(host::resources, host.lane));
    }
}

package io.kvorum.examples.dns;

import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.tck.ContractRun;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** The contract kit finds realistic bugs in the DNS example on UDP, although it skips the tests that the protocol cannot run. */
@Tag("slow")
final class PlantedDnsBugsTest {
    @TestFactory
    Stream<DynamicTest> eachBugIsFound() {
        return Stream.of(
                finds(BlocksTheEventLoop.class, "required_cli4_callsThatWaitHoldNoOtherUp"),
                finds(KeepsItsReservation.class, "required_cli12_whatTheServiceTookIsGivenBackWhenTheAnswerHasLeft"),
                finds(AnswersAfterShutdown.class, "required_cli8_drainEndsTheRestAtItsLimit"),
                finds(AnswersAfterShutdown.class, "required_cli9_closeEndsCallsUnderWayAndMayBeRepeated"));
    }

    private static DynamicTest finds(Class<?> bug, String test) {
        return ContractRun.notices(DnsUdpContractTest.class, bug, test);
    }

    static final class BlocksTheEventLoop extends Planted {
        @Override
        void range(Kv kv, RequestContext call, RangeRequest request, Reply<RangeAnswer> reply) {
            CompletableFuture<RangeAnswer> found = new CompletableFuture<>();
            kv.range(call, request, Reply.of(found::complete, found::completeExceptionally));
            CompletableFuture.anyOf(found, closed).join();
            found.thenAccept(reply::complete);
        }
    }

    static final class KeepsItsReservation extends Planted {
        @Override
        void range(Kv kv, RequestContext call, RangeRequest request, Reply<RangeAnswer> reply) {
            memory.takeAnyway(request.getSerializedSize());
            kv.range(call, request, reply);
        }
    }

    /** Cancels its calls as it should, but leaves its socket open and sends a late response. */
    static final class AnswersAfterShutdown extends Planted {
        @Override
        void range(Kv kv, RequestContext call, RangeRequest request, Reply<RangeAnswer> reply) {
            ClientCall own = new ClientCall(memory, call.peerAddress(), call.homeExecutor());
            closed.thenRun(own::cancel);
            kv.range(own, request, reply);
        }

        /** The socket closes with the event loops, at the end of the test. */
        @Override
        void closeSockets(ClientTransport dns) {}

        /** Also lengthens the silence that the kit waits for, so that a slow machine cannot hide the response. */
        @Override
        protected int patienceSeconds() {
            return 300;
        }
    }

    /** The example, with a bug in the way it reads keys. */
    abstract static class Planted extends DnsUdpContractTest {
        final CompletableFuture<Void> closed = new CompletableFuture<>();

        @SuppressWarnings("NullAway.Init") // set when the transport is created
        MemoryBudget memory;

        abstract void range(Kv kv, RequestContext call, RangeRequest request, Reply<RangeAnswer> reply);

        void closeSockets(ClientTransport dns) {
            dns.close();
        }

        /** These bugs show as waits that never end. */
        @Override
        protected int patienceSeconds() {
            return 2;
        }

        @Override
        protected ClientTransportFactory factory() {
            return new ClientTransportFactory() {
                @Override
                public String name() {
                    return "dns";
                }

                @Override
                public List<ConfigKey<?>> configKeys() {
                    return List.of(DnsPlugin.URLS);
                }

                @Override
                public ClientTransport create(Config config, ClientTransportContext context) {
                    memory = context.runtime().clientMemory();
                    return withBug(new DnsPlugin().create(config, context));
                }
            };
        }

        private ClientTransport withBug(ClientTransport dns) {
            return new ClientTransport() {
                @Override
                public void bind() {
                    dns.bind();
                }

                @Override
                public List<String> boundUrls() {
                    return dns.boundUrls();
                }

                @Override
                public void serve(Services services) {
                    dns.serve(services.withService(Kv.class, Planted.this::withBug));
                }

                @Override
                public void drain(Duration limit) {
                    close();
                }

                @Override
                public void close() {
                    closed.complete(null);
                    closeSockets(dns);
                }
            };
        }

        @SuppressWarnings("unchecked") // the example calls only Kv.range
        private Kv withBug(Kv kv) {
            return (Kv) Proxy.newProxyInstance(
                    Kv.class.getClassLoader(), new Class<?>[] {Kv.class}, (proxy, method, arguments) -> {
                        range(kv, (RequestContext) arguments[0], (RangeRequest) arguments[1], (Reply<RangeAnswer>)
                                arguments[2]);
                        return null;
                    });
        }
    }
}

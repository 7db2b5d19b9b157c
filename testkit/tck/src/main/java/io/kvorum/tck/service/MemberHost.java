package io.kvorum.tck.service;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import io.kvorum.tck.Await;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a service on a real member with authentication enabled. The kit sits between the two, to see the mistakes that a member hides. */
final class MemberHost extends ServiceUnderTest {
    /** The only user without the role {@code root}. */
    static final String GUEST = "guest";

    /** Not the service's own name, because the class path may register its plug-in too. */
    private static final String NAME = "under-test";

    private final InMemoryMember member;
    private final List<StreamCall> streams = new CopyOnWriteArrayList<>();
    private volatile @Nullable ObservedContext context;
    private volatile @Nullable Service service;
    private volatile List<Rpc<?, ?, ?>> rpcs = List.of();

    MemberHost(ServiceFactory factory, Config config, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.merge("services", NAME, (others, own) -> others + "," + own);
        member = new InMemoryMember(new Plugin(given -> factory.create(config, given)), all);
    }

    /** Adds the users, and runs the author's preparation. */
    void prepare(HostedServiceContract contract) {
        member.enableUsers(
                List.of("root", ServiceContract.ALICE, ServiceContract.BOB, "kvorum-service/" + NAME), GUEST);
        contract.prepare((method, request) -> {
            CompletableFuture<DynamicMessage> response = new CompletableFuture<>();
            member.call(
                    method, tokenOf("root"), request, Reply.of(response::complete, response::completeExceptionally));
            return Await.result(response).toByteString();
        });
        inner().forget();
    }

    /** Opens a stream and sends its request. Open the next one only when this one has reached the service, or has ended. */
    StreamCall open(Rpc<?, ?, ?> rpc, Message request, String user, boolean ready) {
        StreamCall stream = start(rpc, request, user, ready);
        if (!rpc.method().isServerStreaming()) {
            stream.halfClose();
        }
        return stream;
    }

    private StreamCall start(Rpc<?, ?, ?> rpc, Message request, String user, boolean ready) {
        StreamCall stream = new StreamCall(tokenOf(user), !user.equals(GUEST), ready, lane, callers);
        streams.add(stream);
        stream.start(member.services(), rpc, request);
        return stream;
    }

    /** Causes each callback of a stream, and lets the service finish its work after each. */
    StreamCall exercise(Rpc<?, ?, ?> rpc, Message request, String user) {
        StreamCall stream = start(rpc, request, user, false);
        Runnable send = () -> stream.request(request);
        List<Runnable> steps = rpc.call() instanceof Rpc.BothWays
                ? List.of(stream::awaitService, stream::resume, send, send, stream::halfClose)
                : List.of(stream::awaitService, stream::resume);
        for (Runnable step : steps) {
            if (!stream.hasEnded()) {
                step.run();
                pending.await(lane);
            }
        }
        stream.cancel();
        return stream;
    }

    /** The number of repeating timers and open inner streams. */
    long resources() {
        return requireNonNull(context).repeatingTimers() + inner().openStreams();
    }

    @Override
    Service service() {
        return requireNonNull(service);
    }

    @Override
    List<Rpc<?, ?, ?>> rpcs() {
        return rpcs;
    }

    @Override
    String tokenOf(String user) {
        return member.tokenOf(user);
    }

    @Override
    void execute(Runnable task) {
        requireNonNull(context).member.executor().execute(task);
    }

    @Override
    void send(Rpc<?, ?, ?> rpc, Message request, String token, List<Object> ends) {
        member.call(rpc.fullName(), token, request, Reply.of(ends::add, ends::add));
    }

    /** Stops the member without the checks of {@link #close}. */
    void discard() {
        streams.forEach(StreamCall::cancel);
        member.close();
    }

    @Override
    void stop() {
        discard();
        assertThat(streams)
                .as("what a stream did after its end")
                .flatMap(StreamCall::afterTheEnd)
                .isEmpty();
    }

    /** Has its own name and no settings, because the test has configured the service. */
    private final class Plugin implements KvorumPlugin, ServiceFactory {
        private final Function<ServiceContext, Service> configured;

        Plugin(Function<ServiceContext, Service> configured) {
            this.configured = configured;
        }

        @Override
        public String name() {
            return NAME;
        }

        @Override
        public int spiVersion() {
            return SpiVersion.CURRENT;
        }

        @Override
        public List<ServiceFactory> serviceFactories() {
            return List.of(this);
        }

        @Override
        public Service create(Config unused, ServiceContext given) {
            ObservedContext observed = new ObservedContext(given, MemberHost.this);
            context = observed;
            service = configured.apply(observed);
            rpcs = service().rpcs();
            return new ObservedService();
        }
    }

    private final class ObservedService implements Service {
        @Override
        public List<Rpc<?, ?, ?>> rpcs() {
            return rpcs.stream().<Rpc<?, ?, ?>>map(rpc -> observed(rpc)).toList();
        }

        private <S, Q extends Message, A> Rpc<Service, Q, A> observed(Rpc<S, Q, A> rpc) {
            S target = rpc.service().cast(service());
            Rpc.Call<Service, Q, A> call;
            if (rpc.call() instanceof Rpc.Unary<S, Q, A> method) {
                call = (Rpc.Unary<Service, Q, A>) (self, caller, request, reply) -> {
                    List<Object> ends = newEnding();
                    callers.enter(
                            () -> ends.isEmpty() && !caller.cancelled(),
                            () -> method.call(target, caller, request, counted(reply, ends)));
                };
            } else if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> method) {
                call = (Rpc.ServerStream<Service, Q, A>) (self, caller, request, sink) ->
                        enterStream(caller, sink, observed -> method.call(target, caller, request, observed));
            } else {
                call = (Rpc.BothWays<Service, Q, A>) (self, caller, sink) -> {
                    List<ClientStream<Q>> opened = new ArrayList<>();
                    Rpc.BothWays<S, Q, A> method = (Rpc.BothWays<S, Q, A>) rpc.call();
                    enterStream(caller, sink, observed -> opened.add(method.open(target, caller, observed)));
                    return opened.get(0);
                };
            }
            return new Rpc<>(rpc.method(), Service.class, rpc.need(), rpc.request(), call, rpc.paths());
        }

        private <A> Reply<A> counted(Reply<A> reply, List<Object> ends) {
            return Reply.of(
                    response -> {
                        ends.add(response);
                        reply.complete(response);
                    },
                    error -> {
                        ends.add(error);
                        reply.fail(error);
                    });
        }

        /** A stream that the service opens to itself is not observed. */
        private <A> void enterStream(RequestContext caller, Sink<A> sink, Consumer<Sink<A>> method) {
            Optional<StreamCall> stream =
                    streams.stream().filter(StreamCall::awaitsService).reduce((earlier, later) -> later);
            callers.enter(
                    () -> !caller.cancelled()
                            && stream.filter(StreamCall::hasEnded).isEmpty(),
                    () -> method.accept(
                            stream.map(call -> call.observe(caller, sink)).orElse(sink)));
        }

        @Override
        public boolean handlesRequestIds() {
            return service().handlesRequestIds();
        }

        @Override
        public void close() {
            service().close();
        }
    }
}

package io.kvorum.api.rpc;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The services that a node lends to its transports, found by their interface. A service that is absent is answered with
 * {@link io.kvorum.api.error.StatusCode#UNIMPLEMENTED} by the transport. Immutable, usable from any thread.
 */
public final class Services {
    private final Map<Class<?>, Object> services;
    private final List<Rpc<?, ?, ?>> rpcs;
    private final Supplier<Optional<Services>> fallback;

    /** Those that were called by their request, under its type. */
    private final Map<Class<?>, Rpc<?, ?, ?>> called = new ConcurrentHashMap<>();

    private final Map<String, NamedRpc<?, ?, ?>> calledByName = new ConcurrentHashMap<>();

    private Services(Map<Class<?>, Object> services, List<Rpc<?, ?, ?>> rpcs, Supplier<Optional<Services>> fallback) {
        this.fallback = fallback;
        this.services = services;
        this.rpcs = rpcs;
    }

    /** Starts an empty set of services. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Looks a service up.
     *
     * @param service the interface under which it was added, e.g. {@code Kv.class}
     * @return the service, or empty if this node does not offer it
     */
    public <S> Optional<S> find(Class<S> service) {
        return Optional.ofNullable(service.cast(services.get(service)));
    }

    /** What clients may call: etcd's RPCs and those that were declared besides. Some may be of absent services. */
    public List<Rpc<?, ?, ?>> rpcs() {
        return rpcs;
    }

    /** The same services, called in another way by whoever goes by {@link #rpcs()}. */
    public Services withRpcs(UnaryOperator<Rpc<?, ?, ?>> change) {
        return new Services(services, rpcs.stream().<Rpc<?, ?, ?>>map(change).toList(), fallback);
    }

    /** The same services, one of which is called in another way by whoever looks it up. */
    public <S> Services withService(Class<S> service, UnaryOperator<S> change) {
        Map<Class<?>, Object> changed = new HashMap<>(services);
        find(service).ifPresent(present -> changed.put(service, change.apply(present)));
        return new Services(changed, rpcs, fallback);
    }

    /**
     * The same services and one more, with its RPCs.
     *
     * @throws IllegalStateException if there is one of this type already
     * @since 1.14
     */
    public <S> Services with(Class<S> service, S implementation, List<Rpc<?, ?, ?>> itsRpcs) {
        Builder more = builder();
        more.services.putAll(services);
        more.rpcs.clear();
        more.rpcs.addAll(rpcs);
        more.rpcs.addAll(itsRpcs);
        return more.add(service, implementation).build().withFallback(fallback);
    }

    /**
     * The same services, which pass the calls by a name that they do not know to others, for example to ones that are created later.
     *
     * @param others asked for each such call; empty while there are none
     * @since 1.15
     */
    public Services withFallback(Supplier<Optional<Services>> others) {
        return new Services(services, rpcs, others);
    }

    /**
     * Calls a unary RPC by name, as a client does. The caller's message classes need not be the service's, so this also reaches a plug-in in
     * another class loader. An unknown name fails the call with {@code UNIMPLEMENTED}.
     *
     * @param method as in gRPC, such as {@code counter.Counter/Increment}
     * @param response the parser of the method's response
     * @since 1.14
     */
    public <A> void call(String method, RequestContext context, Message request, Parser<A> response, Reply<A> reply) {
        named(method, Rpc.Unary.class, "unary", reply::fail)
                .ifPresent(rpc -> rpc.unary(context, request, response, reply));
    }

    /**
     * The same for an RPC with one request and a stream of responses. Cancelling the context ends the stream.
     *
     * @since 1.15
     */
    public <A> void serverStream(
            String method, RequestContext context, Message request, Parser<A> response, Sink<A> sink) {
        named(method, Rpc.ServerStream.class, "server-streaming", sink::fail)
                .ifPresent(rpc -> rpc.serverStream(context, request, response, sink));
    }

    /**
     * The same for an RPC with a stream of requests.
     *
     * @return takes the requests; the caller closes it
     * @since 1.15
     */
    public <A> ClientStream<Message> bothWays(String method, RequestContext context, Parser<A> response, Sink<A> sink) {
        return named(method, Rpc.BothWays.class, "bidirectional", sink::fail)
                .map(rpc -> rpc.bothWays(context, response, sink))
                .orElseGet(NamedRpc::closed);
    }

    private Optional<NamedRpc<?, ?, ?>> named(
            String method, Class<?> kind, String kindName, Consumer<KvorumException> onUnknown) {
        NamedRpc<?, ?, ?> named = named(method);
        if (named == null || !kind.isInstance(named.rpc().call())) {
            onUnknown.accept(KvorumException.withText(
                    StatusCode.UNIMPLEMENTED, "unknown " + kindName + " method " + method, Retry.NEVER));
            return Optional.empty();
        }
        return Optional.of(named);
    }

    /** Null if the method is unknown, or its service is absent. */
    private NamedRpc<?, ?, ?> named(String method) {
        NamedRpc<?, ?, ?> named = calledByName.computeIfAbsent(
                method,
                name -> rpcs.stream()
                        .filter(rpc -> name.equals(rpc.fullName())
                                && find(rpc.service()).isPresent())
                        .findFirst()
                        .map(rpc -> bound(rpc))
                        .orElse(null));
        return named != null
                ? named
                : fallback.get().map(others -> others.named(method)).orElse(null);
    }

    private <S> NamedRpc<?, ?, ?> bound(Rpc<S, ?, ?> rpc) {
        return new NamedRpc<>(rpc, find(rpc.service()).orElseThrow());
    }

    /**
     * Calls an RPC that has one answer as clients do, by {@link #rpcs()}.
     *
     * @param request of a type that no other such RPC has
     * @param reply for the answer that this RPC has
     * @throws java.util.NoSuchElementException if there is none, or its service is absent
     */
    public <A> void call(RequestContext context, Message request, Reply<A> reply) {
        call(called.computeIfAbsent(request.getClass(), this::withOneAnswer), context, request, reply);
    }

    private Rpc<?, ?, ?> withOneAnswer(Class<?> request) {
        return rpcs.stream()
                .filter(rpc -> rpc.call() instanceof Rpc.Unary
                        && rpc.request().getClass().equals(request))
                .findFirst()
                .orElseThrow();
    }

    @SuppressWarnings("unchecked") // the request is of the RPC's type, and the caller knows its answer
    private <S, A> void call(Rpc<S, ?, ?> rpc, RequestContext context, Message request, Reply<A> reply) {
        Rpc.Unary<S, Message, A> unary = (Rpc.Unary<S, Message, A>) rpc.call();
        unary.call(find(rpc.service()).orElseThrow(), context, request, reply);
    }

    /** Collects services. For one thread; may be used again after {@link #build()}. */
    public static final class Builder {
        private final Map<Class<?>, Object> services = new HashMap<>();
        private final List<Rpc<?, ?, ?>> rpcs = new ArrayList<>(EtcdRpcs.ALL);

        private Builder() {}

        /**
         * Adds a service.
         *
         * @throws IllegalStateException if there is one of this type already: two would hide one another
         */
        public <S> Builder add(Class<S> service, S implementation) {
            Objects.requireNonNull(implementation, "implementation");
            if (services.putIfAbsent(service, service.cast(implementation)) != null) {
                throw new IllegalStateException("service registered twice: " + service.getName());
            }
            return this;
        }

        /** Declares an RPC that is none of etcd's. */
        public Builder declare(Rpc<?, ?, ?> rpc) {
            rpcs.add(rpc);
            return this;
        }

        /** The services added so far. */
        public Services build() {
            return new Services(new HashMap<>(services), List.copyOf(rpcs), Optional::empty);
        }
    }
}

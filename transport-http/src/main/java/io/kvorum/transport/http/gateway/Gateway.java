package io.kvorum.transport.http.gateway;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.CommonName;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.transport.http.exchange.GatewayErrors;
import io.kvorum.transport.http.exchange.HttpAnswer;
import io.kvorum.transport.http.exchange.HttpExchange;
import io.kvorum.transport.http.exchange.HttpHandler;
import io.kvorum.transport.http.exchange.HttpSettings;
import io.kvorum.transport.http.exchange.HttpStatus;
import io.kvorum.transport.http.json.AnyTypes;
import io.kvorum.transport.http.json.BytesForm;
import io.kvorum.transport.http.json.JsonSyntaxException;
import io.kvorum.transport.http.json.MessageReader;
import io.kvorum.transport.http.json.ObjectEnds;
import io.kvorum.transport.netty.CountedCall;
import io.kvorum.transport.netty.MethodMetrics;
import io.netty.util.concurrent.Future;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The services as JSON over HTTP: finds the route, reads the request, calls the service, writes the answer. */
public final class Gateway {
    private static final String NAMED_IN_VAIN =
            "CommonName of client sending a request against gateway will be ignored and not used as expected";

    private final Map<String, Rpc<?, ?, ?>> routes = new HashMap<>();
    private final Map<String, HttpHandler> plainRoutes = new HashMap<>();
    private final MessageReader reader = new MessageReader(BytesForm.BASE64);
    private final MessageReader textReader = new MessageReader(BytesForm.UTF8);
    private final Services services;
    private final Clock clock;
    private final Metrics metrics;
    private final Map<MethodDescriptor, MethodMetrics> methodMetrics = new ConcurrentHashMap<>();
    private final HttpSettings settings;

    public Gateway(Services services, Clock clock, Metrics metrics, HttpSettings settings) {
        this.metrics = metrics;
        this.services = services;
        this.clock = clock;
        this.settings = settings;
        for (Rpc<?, ?, ?> rpc : services.rpcs()) {
            for (String path : rpc.paths()) {
                if (path.startsWith("/")) {
                    plainRoutes.put(path, exchange -> handlePlain(rpc, exchange));
                } else {
                    routes.put(path, rpc);
                }
            }
        }
    }

    /** The plug-ins' routes outside the gateway's prefixes, by path. */
    public Map<String, HttpHandler> plainRoutes() {
        return plainRoutes;
    }

    private <S, Q extends Message, A> void handlePlain(Rpc<S, Q, A> route, HttpExchange exchange) {
        if (isNamedInVain(exchange)) {
            exchange.answer(HttpAnswer.error(HttpStatus.BAD_REQUEST, NAMED_IN_VAIN));
            return;
        }
        Consumer<KvorumException> fail = failure -> exchange.answer(GatewayErrors.of(failure));
        try {
            RequestContext context = context(exchange, true);
            @SuppressWarnings("unchecked") // a member refuses to start with a plain route of another type
            Q request = (Q) checked(PlainRoutes.request(exchange));
            CountedCall counted = count(route, context);
            counted.received();
            Reply<A> reply = Reply.of(response -> exchange.answer(PlainRoutes.response(response)), fail);
            ((Rpc.Unary<S, Q, A>) route.call())
                    .call(services.find(route.service()).orElseThrow(), context, request, counted.counting(reply));
        } catch (KvorumException refused) {
            fail.accept(refused);
        }
    }

    /** Whether the client of a call says more than one thing. @param path what follows the prefix */
    public boolean isConversation(String path) {
        Rpc<?, ?, ?> rpc = routes.get(path);
        return rpc != null && rpc.call() instanceof Rpc.BothWays;
    }

    /** @param path what follows the prefix, without query */
    public void handle(String path, HttpExchange exchange) {
        Rpc<?, ?, ?> route = routes.get(path);
        if (isNamedInVain(exchange)) {
            exchange.answer(HttpAnswer.error(HttpStatus.BAD_REQUEST, NAMED_IN_VAIN));
        } else if (route == null) {
            exchange.answer(GatewayErrors.of(StatusCode.NOT_FOUND, "Not Found"));
        } else if (!exchange.method().equals("POST")) {
            exchange.answer(GatewayErrors.of(StatusCode.UNIMPLEMENTED, "Method Not Allowed"));
        } else {
            call(path, route, exchange);
        }
    }

    /** A client that believes its certificate to say who it is learns that it does not, here (H71). */
    private boolean isNamedInVain(HttpExchange exchange) {
        List<X509Certificate> chain = exchange.security().certificateChain();
        return !chain.isEmpty()
                && services.find(NodeHealth.class)
                        .filter(NodeHealth::authenticatesByCertificate)
                        .isPresent()
                && CommonName.of(chain.get(0)).isPresent();
    }

    private <S, Q extends Message, A> void call(String path, Rpc<S, Q, A> route, HttpExchange exchange) {
        S service = services.find(route.service()).orElse(null);
        if (service == null) {
            exchange.answer(GatewayErrors.of(StatusCode.UNIMPLEMENTED, "unknown service for path " + path));
            return;
        }
        try {
            RequestContext context = context(exchange, route.call() instanceof Rpc.Unary);
            if (route.call() instanceof Rpc.Unary<S, Q, A> unary) {
                Q request = request(route, exchange);
                CountedCall counted = count(route, context);
                counted.received();
                unary.call(service, context, request, counted.counting(reply(exchange, types(route))));
            } else if (route.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
                Q request = request(route, exchange);
                CountedCall counted = count(route, context);
                counted.received();
                stream.call(
                        service,
                        context,
                        request,
                        new GatewayStream<>(exchange, context, clock, counted, types(route)));
            } else if (route.call() instanceof Rpc.BothWays<S, Q, A> stream) {
                open(route, stream, service, context, exchange);
            }
        } catch (JsonSyntaxException malformed) {
            exchange.answer(GatewayErrors.of(StatusCode.INVALID_ARGUMENT, malformed.getMessage()));
        } catch (KvorumException refused) {
            exchange.answer(GatewayErrors.of(refused));
        }
    }

    private CountedCall count(Rpc<?, ?, ?> route, RequestContext context) {
        MethodMetrics method =
                methodMetrics.computeIfAbsent(route.method(), names -> new MethodMetrics(metrics, clock, false, names));
        return CountedCall.start(method, context, clock);
    }

    private <Q extends Message> Q request(Rpc<?, Q, ?> route, HttpExchange exchange) {
        return checked(reader(exchange).read(exchange.takeBody(), route.request(), exchange.memory(), types(route)));
    }

    private static AnyTypes types(Rpc<?, ?, ?> route) {
        return new AnyTypes(route.method().getFile());
    }

    private MessageReader reader(HttpExchange exchange) {
        return form(exchange) == BytesForm.UTF8 ? textReader : reader;
    }

    static BytesForm form(HttpExchange exchange) {
        return BytesForm.of(exchange.headers().get("Accept"));
    }

    private <Q extends Message> Q checked(Q request) {
        int size = request.getSerializedSize();
        if (size > settings.messageBytesMax()) {
            throw KvorumException.messageTooLarge(size, settings.messageBytesMax());
        }
        return request;
    }

    /** The client may go on to say more (H51-H53). */
    private <S, Q extends Message, A> void open(
            Rpc<S, Q, A> rpc, Rpc.BothWays<S, Q, A> stream, S service, RequestContext context, HttpExchange exchange) {
        CountedCall counted = count(rpc, context);
        GatewayStream<A> sink = new GatewayStream<>(exchange, context, clock, counted, types(rpc));
        ClientStream<Q> client = stream.open(service, context, sink);

        ClientMessages<Q> messages = new ClientMessages<>(
                new ObjectEnds(rpc.request().getDescriptorForType()),
                text -> requests(text, rpc, exchange, counted),
                client,
                sink::fail,
                exchange,
                settings.bodyBytesMax());
        sink.onEnd(() -> {
            messages.close();
            client.close();
        });
        client.onDemand(() -> exchange.home().execute(messages::resume));
        exchange.readBody(messages::read);
    }

    private <Q extends Message> List<Q> requests(
            byte[] json, Rpc<?, Q, ?> rpc, HttpExchange exchange, CountedCall counted) {
        Reader text = new InputStreamReader(new ByteArrayInputStream(json), StandardCharsets.UTF_8.newDecoder());
        List<Q> requests = reader(exchange).readStreamed(text, rpc.request(), exchange.memory(), types(rpc));
        for (Q request : requests) {
            checked(request);
            counted.received();
        }
        return requests;
    }

    private RequestContext context(HttpExchange exchange, boolean unary) {
        String timeout = exchange.headers().get("Grpc-Timeout");
        if (timeout == null) {
            return new GatewayContext(exchange, RequestContext.NO_DEADLINE);
        }
        long nanos = GrpcTimeout.nanoseconds(timeout);
        long now = clock.nanoseconds();
        // The service keeps deadlines too, but this client has no clock of its own to fall back on.
        Future<?> timer = exchange.home().schedule(() -> expire(exchange, unary), nanos, TimeUnit.NANOSECONDS);
        exchange.onEnd(() -> timer.cancel(false));
        return new GatewayContext(exchange, now + Math.min(nanos, Long.MAX_VALUE / 2));
    }

    /** A stream tells of it by itself, in a line as it has them. */
    private static void expire(HttpExchange exchange, boolean unary) {
        if (unary) {
            exchange.answer(GatewayErrors.of(ErrorCode.CONTEXT_DEADLINE_EXCEEDED.exception()));
        }
        exchange.abandon();
    }

    private static <A> Reply<A> reply(HttpExchange exchange, AnyTypes types) {
        // On the event loop, not on the thread that completes: that one may be applying the log.
        return Reply.of(
                answer -> exchange.answer(out -> JsonAnswer.send(answer, form(exchange), types, out, exchange.home())),
                failure -> exchange.answer(GatewayErrors.of(failure)));
    }
}

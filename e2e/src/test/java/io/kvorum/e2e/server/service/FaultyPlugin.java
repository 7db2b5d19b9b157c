package io.kvorum.e2e.server.service;

import com.google.protobuf.StringValue;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.spi.ComponentFactory;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.AuthenticatorContext;
import io.kvorum.spi.auth.AuthenticatorFactory;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.export.ExporterFactory;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A service, an interceptor, an exporter and an authenticator, all named {@value #NAME}, that work except in one place. A place is an extension
 * point and one of its methods, such as {@code exporter Exporter.flush}, or the callback that it passes to a method of the member, such as
 * {@code service Sink.onReady(callback)}.
 */
final class FaultyPlugin implements KvorumPlugin {
    static final String NAME = "faulty";

    final CompletableFuture<ServiceContext> serviceContext = new CompletableFuture<>();
    final AtomicLong exportedRevision = new AtomicLong();
    volatile BiConsumer<RequestContext, Reply<StringValue>> onWait = (call, reply) -> {};
    volatile Consumer<Call> onIntercept = Call::proceed;

    private final String place;
    private final Error fault;
    private final CompletableFuture<Void> thrown = new CompletableFuture<>();

    FaultyPlugin(String place, Error fault) {
        this.place = place;
        this.fault = fault;
    }

    boolean hasThrown() {
        return thrown.isDone();
    }

    /** Throws the fault, the first time. */
    void fail() {
        if (thrown.complete(null)) {
            throw fault;
        }
    }

    private void reach(String current) {
        if (current.equals(place)) {
            fail();
        }
    }

    /** Makes each method of an interface a place. */
    @SuppressWarnings("unchecked") // the proxy implements the type
    <T> T places(String point, Class<? super T> type, T target) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            reach(point + " " + type.getSimpleName() + "." + method.getName());
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException failure) {
                throw failure.getCause();
            }
        };
        return (T) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler);
    }

    private <F extends ComponentFactory<C, X>, C, X> List<F> factories(
            String point, Class<F> type, Class<C> component, Function<X, NodeRuntime> runtime, Function<X, C> create) {
        Function<X, C> withGauge = context -> {
            runtime.apply(context).metrics().gauge("faulty_" + point, "A gauge.", () -> {
                reach(point + " Metrics.gauge(callback)");
                return 1;
            });
            return places(point, component, create.apply(context));
        };
        // The member asks for priorities only if there are two components.
        Stream<String> names = place.endsWith(".priority") ? Stream.of(NAME, "second") : Stream.of(NAME);
        return names.map(name -> places(point, type, factory(name, type, withGauge)))
                .toList();
    }

    @SuppressWarnings("unchecked") // the second parameter of create is the context
    private <F, C, X> F factory(String name, Class<F> type, Function<X, C> create) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "name", "toString" -> name;
            case "hashCode" -> name.hashCode();
            case "equals" -> proxy == arguments[0];
            case "enablesItself" -> true;
            case "create" -> create.apply((X) arguments[1]);
            default -> InvocationHandler.invokeDefault(proxy, method, arguments);
        };
        return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {type}, handler));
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
        return factories("service", ServiceFactory.class, Service.class, ServiceContext::runtime, context -> {
            serviceContext.complete(context);
            return this::rpcs;
        });
    }

    @Override
    public List<InterceptorFactory> interceptorFactories() {
        Interceptor interceptor = call -> {
            if (call.method().endsWith("/Release")) {
                onIntercept.accept(call);
            } else {
                call.proceed();
            }
        };
        return factories(
                "interceptor",
                InterceptorFactory.class,
                Interceptor.class,
                InterceptorContext::runtime,
                context -> interceptor);
    }

    @Override
    public List<AuthenticatorFactory> authenticatorFactories() {
        Authenticator rejecting = credential -> CompletableFuture.completedFuture(Optional.empty());
        return factories(
                "authenticator",
                AuthenticatorFactory.class,
                Authenticator.class,
                AuthenticatorContext::runtime,
                context -> rejecting);
    }

    @Override
    public List<ExporterFactory> exporterFactories() {
        return factories(
                "exporter", ExporterFactory.class, Exporter.class, ExporterContext::runtime, context -> new Feed());
    }

    /** {@code Release} echoes, and {@code Wait} does what the test has set. */
    private List<Rpc<?, ?, ?>> rpcs() {
        var trial = new RpcService<>(TrialService.descriptor(NAME), Service.class);
        StringValue text = StringValue.getDefaultInstance();
        Rpc.Unary<Service, StringValue, StringValue> echo = (service, call, request, reply) -> reply.complete(request);
        Rpc.Unary<Service, StringValue, StringValue> wait = (service, call, request, reply) -> {
            reach("service Unary.call");
            onWait.accept(call, reply);
        };
        Rpc.ServerStream<Service, StringValue, StringValue> follow = (service, call, request, sink) -> {
            reach("service ServerStream.call");
            sink.onReady(() -> reach("service Sink.onReady(callback)"));
        };
        Rpc.BothWays<Service, StringValue, StringValue> write = (service, call, sink) -> {
            reach("service BothWays.open");
            return places("service", ClientStream.class, ignoring(sink));
        };
        return List.of(
                trial.unary("Release", Need.NOTHING, text, echo),
                trial.unary("Wait", Need.NOTHING, text, wait),
                trial.serverStream("Follow", Need.NOTHING, text, follow),
                trial.bothWays("Write", Need.NOTHING, text, write));
    }

    private static ClientStream<StringValue> ignoring(Sink<StringValue> sink) {
        return new ClientStream<>() {
            @Override
            public void request(StringValue request) {}

            @Override
            public void halfClose() {
                sink.complete();
            }

            @Override
            public void close() {}
        };
    }

    /** Its first session ends after the snapshot, so that another one resumes. */
    private final class Feed implements Exporter {
        private Optional<ExportSession> session = Optional.empty();

        @Override
        public List<ExportPosition> start(ExportSession started) {
            session = Optional.of(started);
            return started.acknowledged().stream().toList();
        }

        @Override
        public void resume(ExportPosition position) {
            exportedRevision.set(position.revision());
        }

        @Override
        public void snapshot(ExportSnapshot snapshot) throws IOException {
            try (snapshot) {
                snapshot.forEachChange(change -> reach("exporter ExportSnapshot.forEachChange(callback)"));
                snapshot.writeTo(new OutputStream() {
                    @Override
                    public void write(int value) {
                        reach("exporter ExportSnapshot.writeTo(callback)");
                    }
                });
            }
            session.orElseThrow().acknowledge(snapshot.position());
            session.orElseThrow().fail(new IOException("the session ends as planned"));
        }

        @Override
        public void export(List<ExportedEntry> entries) {
            ExportPosition last = entries.get(entries.size() - 1).position();
            session.orElseThrow().acknowledge(last);
            exportedRevision.set(last.revision());
            if (!hasThrown() && place.startsWith("exporter ExportSnapshot")) {
                session.orElseThrow().requestSnapshot();
            }
        }
    }
}

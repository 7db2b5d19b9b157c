package io.kvorum.server.interception;

import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.KeysV2;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The only place where services are wrapped. It replaces the service objects and leaves the RPC table alone. {@link Services#find},
 * {@link Services#call} and the table's rows all end at these objects, so each call is intercepted exactly once.
 */
final class InterceptedServices {
    private InterceptedServices() {}

    /**
     * Wraps all services that have RPCs, and those of the v2 API.
     *
     * @throws IllegalStateException if an RPC does not match exactly one method of its service interface
     */
    static Services of(Services services, InterceptorChain chain) {
        Services wrapped = services.withService(KeysV2.class, keys -> new InterceptedKeysV2(keys, chain))
                .withService(AuthV2.class, auth -> new InterceptedAuthV2(auth, chain));
        for (Class<?> type :
                services.rpcs().stream().map(Rpc::service).distinct().toList()) {
            wrapped = withProxy(wrapped, type, chain);
        }
        return wrapped;
    }

    /** Wraps the row of a plug-in's RPC, whose service cannot be looked up. */
    static <S, Q extends Message, A> Rpc.Call<S, Q, A> of(Rpc<S, Q, A> rpc, InterceptorChain chain) {
        String name = rpc.fullName();
        if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
            return (Rpc.Unary<S, Q, A>) (service, context, request, reply) ->
                    chain.unary(name, context, request, reply, next -> unary.call(service, context, request, next));
        }
        if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
            return (Rpc.ServerStream<S, Q, A>) (service, context, request, sink) -> chain.serverStream(
                    name, context, request, sink, next -> stream.call(service, context, request, next));
        }
        return (Rpc.BothWays<S, Q, A>) (service, context, sink) -> {
            InterceptedStream<Q, A> stream = new InterceptedStream<>(chain, name, context, sink);
            stream.open(next -> ((Rpc.BothWays<S, Q, A>) rpc.call()).open(service, context, next));
            return stream;
        };
    }

    private static <S> Services withProxy(Services services, Class<S> type, InterceptorChain chain) {
        return services.withService(type, service -> {
            Map<Method, Route> routes = new HashMap<>();
            for (Rpc<?, ?, ?> rpc : services.rpcs()) {
                if (rpc.service() == type) {
                    routes.put(methodOf(rpc), new Route(rpc.fullName(), rpc));
                }
            }
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, new Dispatcher(service, routes, chain)));
        });
    }

    /**
     * Matches by signature, because names differ: {@code LeaseGrant} is {@code grant}, and {@code Watch} is
     * {@code open}.
     */
    private static Method methodOf(Rpc<?, ?, ?> rpc) {
        Class<?>[] parameters = rpc.call() instanceof Rpc.BothWays
                ? new Class<?>[] {RequestContext.class, Sink.class}
                : new Class<?>[] {
                    RequestContext.class,
                    rpc.request().getClass(),
                    rpc.call() instanceof Rpc.Unary ? Reply.class : Sink.class
                };
        List<Method> methods = Arrays.stream(rpc.service().getMethods())
                .filter(method -> Arrays.equals(method.getParameterTypes(), parameters))
                .toList();
        if (methods.size() != 1) {
            throw new IllegalStateException("cannot intercept " + rpc.method().getFullName()
                    + ": expected one method of " + rpc.service().getName() + " with the parameters "
                    + Arrays.toString(parameters) + ", found " + methods.size());
        }
        return methods.get(0);
    }

    private record Route(String name, Rpc<?, ?, ?> rpc) {}

    /** Routes each method of a service interface through the interceptors to its RPC. */
    private record Dispatcher(Object service, Map<Method, Route> routes, InterceptorChain chain)
            implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            Route route = routes.get(method);
            if (route != null) {
                return call(route.name(), route.rpc(), method.getReturnType(), arguments);
            }
            if (method.getDeclaringClass() == Object.class && method.getName().equals("equals")) {
                return proxy == arguments[0];
            }
            try {
                return method.invoke(service, arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        }

        @SuppressWarnings("unchecked") // the arguments are those of the method that matches the RPC
        private <S, Q extends Message, A> @Nullable ClientStream<Q> call(
                String name, Rpc<S, Q, A> rpc, Class<?> returnType, Object[] arguments) {
            S target = rpc.service().cast(service);
            RequestContext context = (RequestContext) arguments[0];
            if (rpc.call() instanceof Rpc.BothWays<S, Q, A> both) {
                InterceptedStream<Q, A> stream =
                        (InterceptedStream<Q, A>) newStream(returnType, name, context, (Sink<A>) arguments[1]);
                stream.open(sink -> both.open(target, context, sink));
                return stream;
            }
            Q request = (Q) arguments[1];
            if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
                chain.unary(
                        name,
                        context,
                        request,
                        (Reply<A>) arguments[2],
                        reply -> unary.call(target, context, request, reply));
            } else if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
                chain.serverStream(
                        name,
                        context,
                        request,
                        (Sink<A>) arguments[2],
                        sink -> stream.call(target, context, request, sink));
            }
            return null;
        }

        @SuppressWarnings("unchecked") // a method that returns a WatchStream takes a sink of WatchAnswer
        private InterceptedStream<?, ?> newStream(Class<?> type, String name, RequestContext context, Sink<?> sink) {
            if (type == WatchStream.class) {
                return new InterceptedWatch(chain, name, context, (Sink<WatchAnswer>) sink);
            }
            return type == KeepAliveStream.class
                    ? new InterceptedKeepAlives<>(chain, name, context, sink)
                    : new InterceptedStream<>(chain, name, context, sink);
        }
    }

    private static final class InterceptedKeepAlives<A> extends InterceptedStream<LeaseKeepAliveRequest, A>
            implements KeepAliveStream {
        InterceptedKeepAlives(InterceptorChain chain, String method, RequestContext context, Sink<A> client) {
            super(chain, method, context, client);
        }
    }
}

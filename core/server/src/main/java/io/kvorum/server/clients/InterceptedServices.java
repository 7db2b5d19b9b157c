package io.kvorum.server.clients;

import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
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
public final class InterceptedServices {
    private InterceptedServices() {}

    /**
     * Wraps all services that have RPCs, and those of the v2 API.
     *
     * @param interceptors the first one sees a call first; without any, the services are returned as they are
     * @throws IllegalStateException if an RPC does not match exactly one method of its service interface
     */
    public static Services of(Services services, List<ServiceInterceptor> interceptors) {
        if (interceptors.isEmpty()) {
            return services;
        }
        Services wrapped = services;
        List<Rpc<?, ?, ?>> rpcs = services.rpcs();
        for (int i = interceptors.size() - 1; i >= 0; i--) {
            ServiceInterceptor interceptor = interceptors.get(i);
            rpcs = rpcs.stream().<Rpc<?, ?, ?>>map(interceptor::intercept).toList();
            wrapped = wrapped.withService(KeysV2.class, interceptor::intercept)
                    .withService(AuthV2.class, interceptor::intercept);
        }
        for (Class<?> type : rpcs.stream().map(Rpc::service).distinct().toList()) {
            wrapped = withProxy(wrapped, type, rpcs);
        }
        return wrapped;
    }

    private static <S> Services withProxy(Services services, Class<S> type, List<Rpc<?, ?, ?>> rpcs) {
        return services.withService(type, service -> {
            Map<Method, Rpc<?, ?, ?>> byMethod = new HashMap<>();
            rpcs.stream().filter(rpc -> rpc.service() == type).forEach(rpc -> byMethod.put(methodOf(rpc), rpc));
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, new Dispatcher(service, byMethod)));
        });
    }

    /** By signature, because names differ: {@code LeaseGrant} is {@code grant}, and {@code Watch} is {@code open}. */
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

    /** Routes each method of a service interface to its intercepted RPC. */
    private record Dispatcher(Object service, Map<Method, Rpc<?, ?, ?>> rpcs) implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            Rpc<?, ?, ?> rpc = rpcs.get(method);
            if (rpc != null) {
                return call(rpc, arguments);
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
        private <S, Q extends Message, A> @Nullable ClientStream<Q> call(Rpc<S, Q, A> rpc, Object[] arguments) {
            S target = rpc.service().cast(service);
            RequestContext context = (RequestContext) arguments[0];
            if (rpc.call() instanceof Rpc.BothWays<S, Q, A> stream) {
                return stream.open(target, context, (Sink<A>) arguments[1]);
            }
            if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
                unary.call(target, context, (Q) arguments[1], (Reply<A>) arguments[2]);
            } else {
                ((Rpc.ServerStream<S, Q, A>) rpc.call())
                        .call(target, context, (Q) arguments[1], (Sink<A>) arguments[2]);
            }
            return null;
        }
    }
}

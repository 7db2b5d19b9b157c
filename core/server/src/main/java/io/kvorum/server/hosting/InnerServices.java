package io.kvorum.server.hosting;

import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** etcd's v3 services as a plug-in's service calls them. Their responses come on its lane, and never on the thread that applies the log. */
record InnerServices(Object target, ServiceLane lane) implements InvocationHandler {
    static Services of(Services services, ServiceLane lane) {
        Services.Builder moved = Services.builder();
        services.rpcs().stream().map(Rpc::service).distinct().forEach(type -> addProxy(services, type, lane, moved));
        return moved.build();
    }

    private static <S> void addProxy(Services from, Class<S> type, ServiceLane lane, Services.Builder to) {
        from.find(type).ifPresent(service -> to.add(type, proxy(type, new InnerServices(service, lane))));
    }

    private static <S> S proxy(Class<S> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments == null || !(arguments[0] instanceof RequestContext context)) {
            return forward(target, method, arguments);
        }
        ServiceCall call = context instanceof ServiceCall own ? own : ServiceCall.background(context, lane);
        ServiceCall inner = call.inner();
        arguments[0] = inner;
        int last = arguments.length - 1;
        if (method.getParameterTypes()[last] == Reply.class) {
            arguments[last] = onLane((Reply<?>) arguments[last], inner);
        } else if (method.getParameterTypes()[last] == Sink.class) {
            arguments[last] = new LaneSink<>((Sink<?>) arguments[last], call::execute);
        }
        Object result = forward(target, method, arguments);
        return result instanceof ClientStream<?> stream ? tiedTo(inner, stream, method.getReturnType()) : result;
    }

    private static <A> Reply<A> onLane(Reply<A> reply, ServiceCall inner) {
        return Reply.of(
                response -> inner.finish(() -> reply.complete(response)),
                error -> inner.finish(() -> reply.fail(error)));
    }

    /** Closes the stream when the call fails or is cancelled, and moves its demand signal to the lane. */
    private static Object tiedTo(ServiceCall inner, ClientStream<?> stream, Class<?> type) {
        RequestContext.Registration closer = inner.onCancel(stream::close);
        return proxy(type, (proxy, method, arguments) -> {
            if (method.getName().equals("onDemand")) {
                stream.onDemand(() -> inner.execute((Runnable) arguments[0]));
                return null;
            }
            if (method.getName().equals("close")) {
                closer.remove();
            }
            return forward(stream, method, arguments);
        });
    }

    private static @Nullable Object forward(Object to, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(to, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}

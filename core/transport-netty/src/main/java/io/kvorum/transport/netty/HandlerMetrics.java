package io.kvorum.transport.netty;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the calls of handlers in the gRPC metrics. A handler passes a method reference, so the request's type identifies the RPC. */
final class HandlerMetrics {
    private final NodeRuntime runtime;
    private final Services services;
    private final Map<Class<?>, Optional<MethodMetrics>> methods = new ConcurrentHashMap<>();

    HandlerMetrics(NodeRuntime runtime, Services services) {
        this.runtime = runtime;
        this.services = services;
    }

    <R> Reply<R> counting(RequestContext context, Object request, Reply<R> reply) {
        Optional<MethodMetrics> method =
                request == null ? Optional.empty() : methods.computeIfAbsent(request.getClass(), this::find);
        if (method.isEmpty()) {
            return reply;
        }
        CountedCall call = CountedCall.start(method.get(), context, runtime.clock());
        call.received();
        return call.counting(reply);
    }

    private Optional<MethodMetrics> find(Class<?> request) {
        return services.rpcs().stream()
                .filter(rpc -> rpc.call() instanceof Rpc.Unary && request.isInstance(rpc.request()))
                .findFirst()
                .map(rpc -> new MethodMetrics(runtime.metrics(), runtime.clock(), false, rpc.method()));
    }
}

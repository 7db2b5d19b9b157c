package io.kvorum.tck.service;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Records the unary calls that a service makes, fails those that a test selects, and responds in a later task, as a server does. */
final class InnerCalls {
    /** @param number counted from 0 */
    record Call(int number, Optional<String> token, Object request) {
        boolean mayWrite() {
            return !(request instanceof RangeRequest);
        }
    }

    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final Executor lane;
    private volatile Function<Call, Optional<KvorumException>> errors = call -> Optional.empty();

    InnerCalls(Executor lane) {
        this.lane = lane;
    }

    List<Call> calls() {
        return calls;
    }

    void failWith(Function<Call, Optional<KvorumException>> errorOfCall) {
        errors = errorOfCall;
    }

    Services before(Services services) {
        Services observed = services;
        for (Class<?> type :
                services.rpcs().stream().map(Rpc::service).distinct().toList()) {
            observed = withProxy(observed, type);
        }
        return observed;
    }

    private <S> Services withProxy(Services services, Class<S> type) {
        return services.withService(
                type,
                target -> type.cast(Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> invoke(target, method, arguments))));
    }

    private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        if (arguments != null && arguments.length == 3 && arguments[2] instanceof Reply<?> reply) {
            Call call = new Call(calls.size(), ((RequestContext) arguments[0]).token(), arguments[1]);
            calls.add(call);
            Reply<?> later = onLane(reply);
            Optional<KvorumException> error = errors.apply(call);
            if (error.isPresent()) {
                later.fail(error.get());
                return null;
            }
            arguments[2] = later;
        }
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    private <A> Reply<A> onLane(Reply<A> reply) {
        return Reply.of(
                response -> lane.execute(() -> reply.complete(response)),
                error -> lane.execute(() -> reply.fail(error)));
    }
}

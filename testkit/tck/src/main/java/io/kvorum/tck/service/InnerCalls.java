package io.kvorum.tck.service;

import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Records the unary calls that a service makes for its callers, fails those that a test selects, and responds in a later task, as a server
 * does. It also counts the inner streams that are open.
 */
final class InnerCalls {
    private static final Pattern READ =
            Pattern.compile(".*(Range|Status|Get|List|TimeToLive|Leases|Hash|HashKV)Request");

    /** @param number counted from 0 */
    record Call(int number, Optional<String> token, Object request) {
        boolean mayWrite() {
            String type = request.getClass().getSimpleName();
            return type.startsWith("Delete") || !READ.matcher(type).matches();
        }
    }

    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final Executor lane;
    private final List<BooleanSupplier> streamsAreOpen = new CopyOnWriteArrayList<>();
    private final ThreadLocal<Boolean> forCaller = ThreadLocal.withInitial(() -> false);
    private volatile Predicate<RequestContext> isOwn = context -> false;
    private volatile Predicate<Call> failing = call -> false;
    private volatile ErrorCode error = ErrorCode.TIMEOUT;
    private volatile boolean usedKeys;

    InnerCalls(Executor lane) {
        this.lane = lane;
    }

    List<Call> calls() {
        return calls;
    }

    void failWith(Predicate<Call> which, ErrorCode code) {
        error = code;
        failing = which;
    }

    /** Leaves out the calls with this context, unless they are made for a caller. Otherwise timers would change the calls' numbers. */
    void ignoreBackgroundWork(RequestContext own) {
        isOwn = context -> context.token().equals(own.token());
    }

    /** Runs a part of a caller's call. */
    void forCaller(Runnable task) {
        boolean before = forCaller.get();
        forCaller.set(true);
        try {
            task.run();
        } finally {
            forCaller.set(before);
        }
    }

    /** Whether a call needed a permission for keys. */
    boolean usedKeys() {
        return usedKeys;
    }

    long openStreams() {
        return streamsAreOpen.stream().filter(BooleanSupplier::getAsBoolean).count();
    }

    void forget() {
        calls.clear();
        usedKeys = false;
    }

    Services before(Services services) {
        Services observed = services;
        for (Class<?> type : services.rpcs().stream()
                .map(Rpc::service)
                .filter(Class::isInterface)
                .distinct()
                .toList()) {
            observed = withProxy(observed, type);
        }
        return observed;
    }

    private <S> Services withProxy(Services services, Class<S> type) {
        boolean keys = type == Kv.class || type == Watch.class;
        return services.withService(
                type,
                target -> type.cast(Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (proxy, method, arguments) -> invoke(target, method, arguments, keys))));
    }

    private @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments, boolean keys)
            throws Throwable {
        try {
            return arguments == null || proceeds(arguments, keys) ? method.invoke(target, arguments) : null;
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }

    /** Records a call, and replaces its reply or sink, which is the last argument. Returns false if it has failed the call. */
    private boolean proceeds(Object[] arguments, boolean keys) {
        if (!(arguments[0] instanceof RequestContext context) || (isOwn.test(context) && !forCaller.get())) {
            return true;
        }
        int last = arguments.length - 1;
        if (keys) {
            usedKeys = true;
        }
        if (arguments[last] instanceof Sink<?> sink) {
            arguments[last] = counted(context, sink);
        } else if (last == 2 && arguments[last] instanceof Reply<?> reply) {
            Call call = new Call(calls.size(), context.token(), arguments[1]);
            calls.add(call);
            Reply<?> later = onLane(reply);
            arguments[last] = later;
            if (failing.test(call)) {
                later.fail(error.exception());
                return false;
            }
        }
        return true;
    }

    private <A> Sink<A> counted(RequestContext context, Sink<A> sink) {
        AtomicBoolean ended = new AtomicBoolean();
        streamsAreOpen.add(() -> !ended.get() && !context.cancelled());
        return sink.endingBy(
                () -> {
                    ended.set(true);
                    sink.complete();
                },
                failure -> {
                    ended.set(true);
                    sink.fail(failure);
                });
    }

    private <A> Reply<A> onLane(Reply<A> reply) {
        return Reply.of(
                response -> lane.execute(() -> forCaller(() -> reply.complete(response))),
                failure -> lane.execute(() -> forCaller(() -> reply.fail(failure))));
    }
}

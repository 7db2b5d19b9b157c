package io.kvorum.tck.service;

import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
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
    private final CallerTracker callers;
    private final PendingWork pending;
    private volatile Predicate<RequestContext> isOwn = context -> false;
    private volatile Predicate<Call> failing = call -> false;
    private volatile ErrorCode error = ErrorCode.TIMEOUT;
    private volatile boolean usedKeys;

    InnerCalls(Executor lane, CallerTracker callers, PendingWork pending) {
        this.lane = lane;
        this.callers = callers;
        this.pending = pending;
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

    /** Whether a call needed a permission for keys. */
    boolean usedKeys() {
        return usedKeys;
    }

    long openStreams() {
        return streamsAreOpen.stream().filter(BooleanSupplier::getAsBoolean).count();
    }

    void forget() {
        calls.clear();
        callers.forget();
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
        if (!(arguments[0] instanceof RequestContext context)) {
            return true;
        }
        boolean recorded = !isOwn.test(context) || callers.isForCaller();
        int last = arguments.length - 1;
        if (keys && recorded) {
            usedKeys = true;
        }
        if (arguments[last] instanceof Sink<?> sink) {
            Sink<?> tracked = new Callbacks(context, keys).of(sink);
            arguments[last] = recorded ? counted(context, tracked) : tracked;
        } else if (last == 2 && arguments[last] instanceof Reply<?> reply) {
            Reply<?> later = new Callbacks(context, keys).of(reply, recorded ? lane : Runnable::run);
            arguments[last] = later;
            if (recorded) {
                Call call = new Call(calls.size(), context.token(), arguments[1]);
                calls.add(call);
                if (failing.test(call)) {
                    later.fail(error.exception());
                    return false;
                }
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

    /** Runs the callbacks of one inner call for the caller that has caused it. */
    private final class Callbacks {
        private final Executor results;
        private final Executor ends;

        Callbacks(RequestContext context, boolean keys) {
            Executor sameCause = callers.callbacks();
            if (keys) {
                // Other calls, such as those for a lock, may wait for long.
                PendingWork.Item item = pending.add(Duration.ZERO);
                results = ending(item, callers.resultsOf(context));
                ends = ending(item, sameCause);
            } else {
                results = sameCause;
                ends = sameCause;
            }
        }

        private static Executor ending(PendingWork.Item item, Executor cause) {
            return callback -> {
                item.end();
                cause.execute(callback);
            };
        }

        <A> Reply<A> of(Reply<A> reply, Executor thread) {
            return Reply.of(
                    response -> thread.execute(() -> results.execute(() -> reply.complete(response))),
                    failure -> thread.execute(() -> ends.execute(() -> reply.fail(failure))));
        }

        <A> Sink<A> of(Sink<A> sink) {
            return new Sink<>() {
                @Override
                public boolean offer(A element) {
                    AtomicBoolean taken = new AtomicBoolean();
                    results.execute(() -> taken.set(sink.offer(element)));
                    return taken.get();
                }

                @Override
                public boolean isReady() {
                    return sink.isReady();
                }

                @Override
                public void onReady(Runnable signal) {
                    sink.onReady(signal);
                }

                @Override
                public void complete() {
                    ends.execute(sink::complete);
                }

                @Override
                public void fail(KvorumException failure) {
                    ends.execute(() -> sink.fail(failure));
                }
            };
        }
    }
}

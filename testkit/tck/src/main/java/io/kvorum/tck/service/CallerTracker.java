package io.kvorum.tck.service;

import io.kvorum.api.RequestContext;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether a service's code runs for a caller or in the background, and whose result it handles (SVC-3). Tasks, timers and the
 * callbacks of inner calls inherit both. All else that the member runs on the service's thread is a callback of a call, such as a stream's
 * request or its ready signal, and counts for the latest call. Any thread.
 */
final class CallerTracker {
    /**
     * @param callIsOpen null for background work
     * @param source the context of the last inner call for keys whose result has led here
     */
    private record Cause(
            @Nullable BooleanSupplier callIsOpen, @Nullable RequestContext source) {
        boolean isOpenCall() {
            return callIsOpen != null && callIsOpen.getAsBoolean();
        }
    }

    private static final Cause BACKGROUND = new Cause(null, null);
    private static final ThreadLocal<@Nullable Cause> CURRENT = new ThreadLocal<>();

    private final Set<Optional<String>> sourcesOfCallers = ConcurrentHashMap.newKeySet();
    private volatile Cause latestCall = BACKGROUND;
    private volatile @Nullable Thread serviceThread;

    /** On the service's thread, before any call. */
    void noteServiceThread() {
        serviceThread = Thread.currentThread();
    }

    /** Runs a method of the service. */
    void enter(BooleanSupplier callIsOpen, Runnable method) {
        latestCall = new Cause(callIsOpen, null);
        run(latestCall, method);
    }

    boolean isForCaller() {
        return cause().callIsOpen() != null;
    }

    Runnable inBackground(Runnable task) {
        return () -> run(BACKGROUND, task);
    }

    /** For a task that the service defers. It becomes background work when its call has ended, because it can no longer respond. */
    Runnable deferred(Runnable task) {
        Cause cause = cause();
        return () -> run(cause.callIsOpen() == null || cause.isOpenCall() ? cause : BACKGROUND, task);
    }

    /** Runs the callbacks of an inner call that begins now. */
    Executor callbacks() {
        Cause cause = cause();
        return callback -> run(cause, callback);
    }

    /** Runs the callbacks that get the results of an inner call for keys that begins now. */
    Executor resultsOf(RequestContext source) {
        Cause cause = new Cause(cause().callIsOpen(), source);
        return callback -> {
            if (cause.callIsOpen() != null) {
                sourcesOfCallers.add(source.token());
            }
            run(cause, callback);
        };
    }

    /** Whether the running code handles keys that another identity has obtained. */
    boolean handlesResultOfOtherThan(Optional<String> token) {
        RequestContext source = cause().source();
        return source != null && !source.token().equals(token);
    }

    /** Whether another identity has obtained keys for any caller since {@link #forget}. The service may have stored them. */
    boolean hasResultOfOtherThan(Optional<String> token) {
        return sourcesOfCallers.stream().anyMatch(source -> !source.equals(token));
    }

    void forget() {
        sourcesOfCallers.clear();
    }

    private Cause cause() {
        Cause known = CURRENT.get();
        if (known != null) {
            return known;
        }
        return Thread.currentThread().equals(serviceThread) && latestCall.isOpenCall() ? latestCall : BACKGROUND;
    }

    private static void run(Cause cause, Runnable task) {
        Cause before = CURRENT.get();
        CURRENT.set(cause);
        try {
            task.run();
        } finally {
            CURRENT.set(before);
        }
    }
}

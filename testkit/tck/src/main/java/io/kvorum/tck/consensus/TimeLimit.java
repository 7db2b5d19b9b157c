package io.kvorum.tck.consensus;

import java.lang.reflect.Method;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Lets a test fail that would hang, and says where it stands and why that may be. The test, with what is done before and
 * after it, runs in a thread of its own. Time is counted in looks at that thread, so that a process that was suspended has
 * not used it up.
 */
final class TimeLimit implements BeforeEachCallback, InvocationInterceptor, AfterEachCallback {
    static final String OWN_THREADS =
            "an algorithm that starts its own threads, or uses a library that does, cannot run in the"
                    + " simulation; test it with RealTimeConsensusContract";

    private static final int LOOKS_PER_SECOND = 10;

    private final int seconds;
    private final int secondsStill;
    private final String advice;
    private final BooleanSupplier counting;
    private ExecutorService executor;
    private volatile Thread thread;

    /**
     * Makes a limit.
     *
     * @param seconds how long a test may run
     * @param secondsStill how long its thread may do nothing but wait for others
     */
    TimeLimit(int seconds, int secondsStill, String advice) {
        this(seconds, secondsStill, advice, () -> true);
    }

    /** A limit that counts time only while {@code counting} is true. */
    TimeLimit(int seconds, int secondsStill, String advice, BooleanSupplier counting) {
        this.counting = counting;
        this.seconds = seconds;
        this.secondsStill = secondsStill;
        this.advice = advice;
    }

    /** In simulation the only thread has nobody to wait for. */
    static TimeLimit simulated() {
        return new TimeLimit(300, 10, "The simulation runs everything in this one thread: " + OWN_THREADS);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        begin(context.getDisplayName());
    }

    private void begin(String name) {
        executor = Executors.newSingleThreadExecutor(task -> {
            thread = new Thread(task, "test " + name);
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public void interceptBeforeEachMethod(
            Invocation<Void> phase, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(phase, context);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> phase, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(phase, context);
    }

    @Override
    public void interceptAfterEachMethod(
            Invocation<Void> phase, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        run(phase, context);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        executor.shutdownNow();
    }

    private void run(Invocation<Void> phase, ExtensionContext context) throws Throwable {
        CompletableFuture<Void> result = new CompletableFuture<>();
        executor.execute(() -> {
            try {
                result.complete(phase.proceed());
            } catch (Throwable failure) {
                result.completeExceptionally(failure);
            }
        });
        try {
            watch(result);
        } catch (AssertionError stopped) {
            thread.interrupt();
            executor.shutdownNow();
            begin(context.getDisplayName()); // for what is to be done after the test
            throw stopped;
        }
        try {
            result.get();
        } catch (ExecutionException failed) {
            throw failed.getCause();
        }
    }

    private void watch(CompletableFuture<Void> result) throws InterruptedException {
        int still = 0;
        for (int looks = 0; !isDoneSoon(result); looks += counting.getAsBoolean() ? 1 : 0) {
            still = counting.getAsBoolean() && isWaiting(thread) ? still + 1 : 0;
            if (still > secondsStill * LOOKS_PER_SECOND) {
                throw stopped("The test was blocked for " + secondsStill + " s waiting for another thread. ");
            }
            if (looks > seconds * LOOKS_PER_SECOND) {
                throw stopped("The test did not finish within " + seconds + " s. ");
            }
        }
    }

    /** Whether it is done before the next look. */
    private static boolean isDoneSoon(CompletableFuture<Void> result) throws InterruptedException {
        try {
            result.get(1000 / LOOKS_PER_SECOND, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException failed) {
            return true;
        } catch (TimeoutException notYet) {
            return false;
        }
    }

    private static boolean isWaiting(Thread thread) {
        return switch (thread.getState()) {
            case WAITING, TIMED_WAITING, BLOCKED -> true;
            case NEW, RUNNABLE, TERMINATED -> false;
        };
    }

    private AssertionError stopped(String what) {
        Throwable place = new CancellationException("stack trace of the test thread");
        place.setStackTrace(thread.getStackTrace());
        return new AssertionError(what + advice, place);
    }
}

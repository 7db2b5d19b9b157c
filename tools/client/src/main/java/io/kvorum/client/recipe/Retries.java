package io.kvorum.client.recipe;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Retries idempotent requests through outages. */
final class Retries {
    private static final long FIRST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Shorter than the time that closing a client waits for its threads. */
    private static final long LONGEST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final Duration LONGEST_TIMEOUT = Duration.ofDays(36_500);

    private Retries() {}

    /** Unlike {@link Deadline#in}, zero or less means "do not wait". */
    static Deadline after(Duration timeout) {
        if (timeout.compareTo(LONGEST_TIMEOUT) > 0) {
            return Deadline.NEVER;
        }
        return Deadline.in(timeout.isNegative() || timeout.isZero() ? Duration.ofNanos(1) : timeout);
    }

    /**
     * Makes at least one attempt.
     *
     * @throws EtcdException if the failure is permanent, or the deadline has passed
     */
    static <T> T call(EtcdClient client, Deadline deadline, Supplier<T> request) throws InterruptedException {
        for (long delay = FIRST_DELAY_NANOS; ; delay = Math.min(2 * delay, LONGEST_DELAY_NANOS)) {
            checkInterrupt();
            try {
                return request.get();
            } catch (EtcdException failure) {
                requireTransient(client, failure);
                if (deadline.passed()) {
                    throw failure;
                }
                TimeUnit.NANOSECONDS.sleep(Math.min(delay, deadline.left()));
            }
        }
    }

    /** Returns if the failure may pass. The client reports an interrupt as a failure and leaves the thread's flag set. */
    static void requireTransient(EtcdClient client, EtcdException failure) throws InterruptedException {
        checkInterrupt();
        if (!client.isTransient(failure)) {
            throw failure;
        }
    }

    static void backOff() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(LONGEST_DELAY_NANOS);
    }

    static void checkInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Runs a cleanup request even on an interrupted thread, and keeps the interrupt. A new interrupt abandons it. */
    static void cleanUp(EtcdClient client, Duration timeout, Consumer<EtcdClient> request) {
        boolean interrupted = Thread.interrupted();
        Deadline deadline = after(timeout);
        // Several attempts must fit, in case a member accepts a request and never responds.
        EtcdClient limited = client.within(timeout.dividedBy(2));
        try {
            call(client, deadline, () -> {
                request.accept(limited);
                return true;
            });
        } catch (InterruptedException again) {
            interrupted = true;
            throw Deadline.interrupted(again);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}

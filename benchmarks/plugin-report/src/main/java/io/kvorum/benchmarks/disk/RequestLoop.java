package io.kvorum.benchmarks.disk;

import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Repeats a request on background threads until it is closed. */
final class RequestLoop implements AutoCloseable {
    private static final long RETRY_MILLISECONDS = 40;

    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger successes = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile String lastError = "none";
    private volatile boolean closed;

    RequestLoop(int clients, Runnable request) {
        for (int i = 0; i < clients; i++) {
            threads.add(new Thread(() -> repeat(request), "disk-check-client"));
        }
        threads.forEach(Thread::start);
    }

    private void repeat(Runnable request) {
        while (!closed) {
            try {
                request.run();
                successes.incrementAndGet();
            } catch (StatusRuntimeException failure) {
                lastError = String.valueOf(failure.getMessage());
                failures.incrementAndGet();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLISECONDS));
            }
        }
    }

    int successes() {
        return successes.get();
    }

    int failures() {
        return failures.get();
    }

    String lastError() {
        return lastError;
    }

    /** Cancels the requests in flight. */
    @Override
    public void close() throws InterruptedException {
        closed = true;
        threads.forEach(Thread::interrupt);
        for (Thread thread : threads) {
            thread.join();
        }
    }
}

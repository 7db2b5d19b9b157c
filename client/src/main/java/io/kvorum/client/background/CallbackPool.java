package io.kvorum.client.background;

import io.kvorum.host.JoinableThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks that are usually short but may block. One thread serves any number of short tasks; while tasks wait and all threads are in
 * {@link #runBlocking}, the number of threads doubles every 10 ms. A cached thread pool would instead start a thread for each task of a
 * burst. Thread-safe.
 *
 * <p>Beyond the limit, the tasks may be waiting for queued ones, so there is one more thread for each 10 ms of the longest time in which no
 * task has returned.
 */
final class CallbackPool {
    private static final long DELAY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(10);

    private final JoinableThreads factory = JoinableThreads.daemons("etcd-client callbacks");
    private final ScheduledExecutorService timer;
    private final int limit;
    private final AtomicInteger blocking = new AtomicInteger();

    // Guarded by this
    private final Queue<Queued> queue = new ArrayDeque<>();
    private int threads;
    private int busy;
    private int stalledChecks;
    private int longestStall;
    private boolean checkScheduled;
    private boolean closed;

    private record Queued(Runnable task, long since) {}

    CallbackPool(ScheduledExecutorService timer, int limit) {
        this.timer = timer;
        this.limit = limit;
    }

    synchronized void execute(Runnable task) {
        queue.add(new Queued(task, System.nanoTime()));
        notifyAll();
        if (threads == 0) {
            start(1);
        }
        if (queue.size() > threads - busy) {
            scheduleCheck();
        }
    }

    /** Runs the part of the current task that may block. The other parts are slow only if CPU time is short, when threads would not help. */
    void runBlocking(Runnable part) {
        blocking.incrementAndGet();
        try {
            part.run();
        } finally {
            blocking.decrementAndGet();
        }
    }

    private void scheduleCheck() {
        if (!checkScheduled) {
            timer.schedule(this::check, DELAY_NANOS_MAX, TimeUnit.NANOSECONDS);
            checkScheduled = true;
        }
    }

    private synchronized void check() {
        checkScheduled = false;
        Queued oldest = queue.peek();
        if (oldest != null) {
            if (blocking.get() >= threads && System.nanoTime() - oldest.since() >= DELAY_NANOS_MAX) {
                longestStall = Math.max(longestStall, stalledChecks++);
                int allowed = limit - threads + Math.min(longestStall, Integer.MAX_VALUE - limit);
                start(Math.min(allowed, Math.min(queue.size(), Math.max(1, threads))));
            }
            scheduleCheck();
        }
    }

    private void start(int count) {
        for (int i = 0; i < count; i++) {
            factory.newThread(this::work).start();
            threads++;
        }
    }

    private void work() {
        for (Runnable task = take(); task != null; task = finishAndTake()) {
            try {
                task.run();
            } catch (Throwable failure) {
                Thread self = Thread.currentThread();
                self.getUncaughtExceptionHandler().uncaughtException(self, failure);
            }
            Thread.interrupted(); // not meant for the next task
        }
    }

    private synchronized @Nullable Runnable finishAndTake() {
        busy--;
        stalledChecks = 0;
        longestStall = busy == 0 ? 0 : longestStall;
        return take();
    }

    /** Returns null if the thread must exit. Only one thread stays idle. */
    private synchronized @Nullable Runnable take() {
        long end = System.nanoTime() + Scheduler.IDLE_TIMEOUT.toNanos();
        while (queue.isEmpty()) {
            long left = end - System.nanoTime();
            if (closed || left <= 0 || threads - busy > 1) {
                threads--;
                return null;
            }
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException late) {
                // The interrupt was meant for a task that has already returned.
            }
        }
        busy++;
        return queue.remove().task();
    }

    /** Lets idle threads exit, and waits for the others. Later tasks still run. */
    void close(Duration timeout) {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        factory.joinInterruptibly(timeout);
    }
}

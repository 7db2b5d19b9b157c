package io.kvorum.spi.service;

import io.kvorum.spi.runtime.Cancellable;
import java.time.Duration;

/** A task that can be cancelled until it runs, even if its time has come. Any thread. */
final class Timer implements Cancellable, Runnable {
    /** The lane only passes tasks on to the services' threads, and the runtime tries again if it is full. */
    static final int LANE_CAPACITY = 4096;

    private final Runnable task;
    private volatile Cancellable wait = () -> {};
    private volatile boolean cancelled;

    Timer(Runnable task) {
        this.task = task;
    }

    static Cancellable repeating(ServiceContext context, Duration interval, Runnable task) {
        if (interval.isNegative() || interval.isZero()) {
            throw new IllegalArgumentException("the interval of a timer must be positive, not " + interval);
        }
        Timer timer = new Timer(task);
        timer.repeat(context, interval);
        return timer;
    }

    private void repeat(ServiceContext context, Duration interval) {
        await(context.schedule(interval, () -> {
            try {
                run();
            } finally {
                if (!cancelled) {
                    repeat(context, interval);
                }
            }
        }));
    }

    /** Remembers the wait, so that cancelling releases its memory. */
    void await(Cancellable next) {
        wait = next;
    }

    @Override
    public void run() {
        if (!cancelled) {
            task.run();
        }
    }

    @Override
    public void cancel() {
        cancelled = true;
        wait.cancel();
    }
}

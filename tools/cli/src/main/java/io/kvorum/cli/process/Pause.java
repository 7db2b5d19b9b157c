package io.kvorum.cli.process;

import java.util.concurrent.locks.LockSupport;

/** Sleeps between retries or repetitions. */
public final class Pause {
    private Pause() {}

    /** Sleeps for the given nanoseconds, or until the thread is interrupted. */
    public static void of(long nanoseconds) {
        long begin = System.nanoTime();
        long left = nanoseconds;
        while (left > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(left);
            left = nanoseconds - (System.nanoTime() - begin);
        }
    }
}

package io.kvorum.client;

import io.kvorum.client.http2.Deadline;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Suspends a {@link Call}. {@link #run} wakes it, from any thread and without blocking; a needless wake-up does no harm. This
 * class blocks the thread that has created it, and {@link AsyncCall} schedules a task instead.
 */
class Waiter implements Runnable, Executor {
    /** The waiters for an event that many calls share. Running it wakes them all. Thread-safe. */
    static final class Group implements Runnable {
        private final Set<Waiter> waiters = new LinkedHashSet<>();

        private synchronized void add(Waiter waiter) {
            waiters.add(waiter);
        }

        private synchronized void remove(Waiter waiter) {
            waiters.remove(waiter);
        }

        @Override
        public synchronized void run() {
            for (Waiter waiter : waiters) {
                waiter.run();
            }
        }
    }

    /** When to advance the call again if nothing wakes it. */
    Deadline due = Deadline.NEVER;

    private final Thread thread = Thread.currentThread();
    private @Nullable Group group;

    /** @param next null if only a stream or the time can end the wait */
    final void waitFor(@Nullable Group next, Deadline until) {
        due = until;
        if (group != null && group != next) {
            group.remove(this);
        }
        if (next != null && group != next) {
            next.add(this);
            run(); // the event may have happened just now
        }
        group = next;
    }

    @Override
    public void run() {
        LockSupport.unpark(thread);
    }

    /** Runs application code that the call needs, and that may block. */
    @Override
    public void execute(Runnable task) {
        task.run();
    }
}

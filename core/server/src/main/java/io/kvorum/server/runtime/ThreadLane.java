package io.kvorum.server.runtime;

import io.kvorum.server.plugin.ContextLoaders;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Signal;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;

/** A lane that runs on threads, one at a time, possibly beside others. */
final class ThreadLane implements Lane {
    /** Tasks of one lane before those of the next lane. */
    private static final int BATCH = 256;

    private final String name;
    private final LaneGroup group;
    private final TaskRing tasks;
    // Each signal is in here at most once, so the number of signals bounds it.
    private final ConcurrentLinkedQueue<LaneSignal> raised = new ConcurrentLinkedQueue<>();

    private final LongAdder refusals = new LongAdder();

    /** Written by whoever runs the lane. */
    private volatile long busyNanoseconds;

    /** When the running batch began; 0 if there is none. */
    private volatile long runningSince;

    /** The number of the current batch. Used only by the thread that runs the lane. */
    private long batch;

    ThreadLane(String name, int capacity, LaneGroup group) {
        this.name = name;
        this.group = group;
        this.tasks = new TaskRing(capacity);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean offer(Runnable task) {
        if (group.isClosed()) {
            return false;
        }
        if (!tasks.offer(ContextLoaders.bind(task))) {
            refusals.increment();
            return false;
        }
        group.wakeUp();
        return true;
    }

    @Override
    public Signal signal(Runnable task) {
        return new LaneSignal(ContextLoaders.bind(task));
    }

    @Override
    public boolean isCurrent() {
        return group.isRunning(this);
    }

    @Override
    public int depth() {
        return tasks.size();
    }

    /** How many tasks found no room. */
    long refusals() {
        return refusals.sum();
    }

    /** How long tasks ran, up to the last batch. */
    long busyNanoseconds() {
        return busyNanoseconds;
    }

    /** For how long the current batch has been running; 0 if there is none. */
    long runningNanoseconds() {
        long since = runningSince;
        return since == 0 ? 0 : System.nanoTime() - since;
    }

    /** Runs what waits, at most a batch; whether there was anything. Of the group only. */
    boolean runBatch() {
        if (isIdle()) {
            return false;
        }
        long begin = System.nanoTime();
        // A task counts as waiting a moment before it can be taken: to find none is no work.
        runningSince = begin | 1;
        if (runTasks()) {
            busyNanoseconds += System.nanoTime() - begin;
        }
        runningSince = 0;
        return true;
    }

    /** Whether there was one. */
    private boolean runTasks() {
        int count = 0;
        LaneSignal signal;
        batch++;
        // A signal runs once per batch. A job that raises its own signal after each step then lets tasks and other
        // lanes run.
        while (count < BATCH && (signal = raised.peek()) != null && signal.lastBatch != batch) {
            raised.remove();
            signal.lastBatch = batch;
            group.run(signal);
            count++;
        }
        Runnable task;
        while (count < BATCH && (task = tasks.poll()) != null) {
            group.run(task);
            count++;
        }
        return count > 0;
    }

    boolean isIdle() {
        return raised.isEmpty() && tasks.size() == 0;
    }

    private final class LaneSignal implements Signal, Runnable {
        private final Runnable task;
        private final AtomicBoolean waiting = new AtomicBoolean();
        private long lastBatch;

        LaneSignal(Runnable task) {
            this.task = task;
        }

        @Override
        public void raise() {
            // Both sides exchange the mark, so whoever finds it set has published what the task will see.
            if (!waiting.getAndSet(true)) {
                raised.add(this);
                group.wakeUp();
            }
        }

        @Override
        public void run() {
            waiting.getAndSet(false);
            task.run();
        }
    }
}

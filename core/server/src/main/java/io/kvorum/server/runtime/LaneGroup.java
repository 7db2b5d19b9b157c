package io.kvorum.server.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

/**
 * Lanes of which one task runs at a time, on one of several threads. Whoever brings work wakes the first of these that is
 * parked, and nobody if a thread is at it already: that one looks again before it leaves.
 */
final class LaneGroup {
    private final List<ThreadLane> lanes = new CopyOnWriteArrayList<>();
    private final List<LaneThread> threads = new CopyOnWriteArrayList<>();
    private final BiConsumer<ThreadLane, Throwable> onFailure;
    private final AtomicReference<Thread> runner = new AtomicReference<>();
    private volatile boolean closed;
    private volatile boolean abandoned;

    /** The runner's. */
    private ThreadLane running;

    LaneGroup(BiConsumer<ThreadLane, Throwable> onFailure) {
        this.onFailure = onFailure;
    }

    ThreadLane addLane(String name, int capacity) {
        ThreadLane lane = new ThreadLane(name, capacity, this);
        lanes.add(lane);
        return lane;
    }

    /** Lets a thread run the lanes, before those that may already. */
    void addThread(LaneThread thread) {
        threads.add(0, thread);
    }

    /** After something was added to a lane. */
    void wakeUp() {
        if (runner.get() != null) {
            return;
        }
        for (LaneThread thread : threads) {
            // A thread that adds work to lanes that it may run itself gets to them without being woken.
            if (thread.isCurrent() || thread.wakeUp()) {
                return;
            }
        }
    }

    /** Has another thread do what waits, as the calling one is about to do something else. */
    void leaveToOthers() {
        if (isWaiting()) {
            for (LaneThread thread : threads) {
                if (thread.wakeUp()) {
                    return;
                }
            }
        }
    }

    /** Whether there is work that no thread is at. */
    boolean isWaiting() {
        return runner.get() == null && !isIdle();
    }

    private boolean isIdle() {
        for (ThreadLane lane : lanes) {
            if (!lane.isIdle()) {
                return false;
            }
        }
        return true;
    }

    /** A batch of each lane, unless another thread is at it; whether a task ran. */
    boolean runLanes() {
        if (!isWaiting() || !runner.compareAndSet(null, Thread.currentThread())) {
            return false;
        }
        boolean worked = false;
        for (ThreadLane lane : lanes) {
            running = lane;
            worked |= lane.runBatch();
        }
        running = null;
        runner.set(null);
        return worked;
    }

    boolean isRunning(ThreadLane lane) {
        return runner.get() == Thread.currentThread() && running == lane;
    }

    void run(Runnable task) {
        if (abandoned) {
            return;
        }
        try {
            task.run();
        } catch (Throwable failure) {
            onFailure.accept(running, failure);
        }
    }

    boolean isClosed() {
        return closed;
    }

    /** Takes no more tasks. */
    void close() {
        closed = true;
    }

    boolean isAbandoned() {
        return abandoned;
    }

    /** Drops what waits. */
    void abandon() {
        closed = true;
        abandoned = true;
    }
}

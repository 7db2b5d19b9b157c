package io.kvorum.tck.sim;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.Signal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** A lane of a simulated node. */
final class SimulatedLane implements Lane {
    private final Simulation simulation;
    private final SimulatedRuntime runtime;
    private final String name;
    private final int capacity;
    private final LaneKind kind;
    private final String traceName;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    // Raised signals stand in the queue too, but take no room from offered tasks
    private int signals;
    private boolean ready;
    private boolean delayed;
    private long blockedUntil;

    /** Tasks that have waited out the lane's delay. */
    private int due;

    SimulatedLane(Simulation simulation, SimulatedRuntime runtime, String name, int capacity, LaneKind kind) {
        this.simulation = simulation;
        this.runtime = runtime;
        this.name = name;
        this.capacity = capacity;
        this.kind = kind;
        this.traceName = runtime.name() + "/" + name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean offer(Runnable task) {
        if (!runtime.alive() || depth() >= capacity) {
            return false;
        }
        enqueue(task);
        return true;
    }

    @Override
    public Signal signal(Runnable task) {
        return new RaisedOnce(task);
    }

    @Override
    public boolean isCurrent() {
        return simulation.current() == this;
    }

    @Override
    public int depth() {
        return tasks.size() - signals;
    }

    SimulatedRuntime runtime() {
        return runtime;
    }

    LaneKind kind() {
        return kind;
    }

    String traceName() {
        return traceName;
    }

    long traceHash() {
        return traceName.hashCode();
    }

    void runNext() {
        Runnable task = tasks.poll();
        due = Math.max(0, due - 1);
        // A lane with more work queues up again behind the others, so that order of arrival gives everyone a turn
        ready = false;
        simulation.removeReady(this);
        makeReady();
        try {
            task.run();
        } catch (SimulatedCrash crash) {
            runtime.crash();
        } catch (Throwable failure) {
            runtime.halt("a task on lane " + name + " failed", failure);
        }
    }

    void makeReady() {
        if (ready || delayed || simulation.nanoseconds() < blockedUntil || tasks.isEmpty() || !runtime.running()) {
            return;
        }
        Duration delay = due == 0 ? runtime.delayOf(name, kind) : Duration.ZERO;
        if (delay.isZero()) {
            ready = true;
            simulation.addReady(this);
        } else {
            delayed = true;
            simulation.after(delay, () -> {
                delayed = false;
                due = tasks.size();
                makeReady();
            });
        }
    }

    void block(Duration time) {
        suspend();
        blockedUntil = Math.max(blockedUntil, simulation.nanoseconds()) + time.toNanos();
        simulation.at(blockedUntil, this::makeReady);
    }

    void suspend() {
        if (ready) {
            ready = false;
            simulation.removeReady(this);
        }
    }

    void clear() {
        suspend();
        tasks.clear();
        signals = 0;
    }

    private void enqueue(Runnable task) {
        tasks.add(task);
        makeReady();
    }

    /** A signal and the task that it queues up, which is one object for all times. */
    private final class RaisedOnce implements Signal, Runnable {
        private final Runnable task;
        private boolean raised;

        RaisedOnce(Runnable task) {
            this.task = task;
        }

        @Override
        public void raise() {
            if (!raised && runtime.alive()) {
                raised = true;
                signals++;
                enqueue(this);
            }
        }

        @Override
        public void run() {
            raised = false;
            signals--;
            task.run();
        }
    }
}

package io.kvorum.server.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;

/**
 * A thread with lanes of its own, which runs in batches what waits there, and parks when nothing does. Lanes of other threads
 * may be its guests: it runs them when its own are empty, which saves waking the other thread.
 */
final class LaneThread {
    private final Thread thread;
    private final LaneGroup own;
    private final List<LaneGroup> guests = new CopyOnWriteArrayList<>();
    private volatile boolean parked;

    LaneThread(String name, int priority, BiConsumer<ThreadLane, Throwable> onFailure) {
        this.own = new LaneGroup(onFailure);
        own.addThread(this);
        this.thread = new Thread(this::loop, name);
        thread.setDaemon(true);
        thread.setPriority(priority);
        // Lanes serve several parts: the first one to ask for a lane must not leave its classes there.
        thread.setContextClassLoader(LaneThread.class.getClassLoader());
        thread.start();
    }

    ThreadLane addLane(String name, int capacity) {
        return own.addLane(name, capacity);
    }

    /** Runs another thread's lanes, too, from now on. */
    void host(LaneThread other) {
        guests.add(other.own);
        other.own.addThread(this);
    }

    /** Whether it was parked and will look at its lanes now. */
    boolean wakeUp() {
        if (!parked) {
            return false;
        }
        parked = false;
        LockSupport.unpark(thread);
        return true;
    }

    boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Takes no more tasks, runs those that wait, and ends. */
    void close() {
        own.close();
        LockSupport.unpark(thread);
    }

    /** Ends after the present task; what waits is dropped. */
    void abandon() {
        own.abandon();
        LockSupport.unpark(thread);
    }

    /** Waits for the end; returns at once on the thread itself. */
    void join(long milliseconds) throws InterruptedException {
        if (!isCurrent()) {
            thread.join(milliseconds);
        }
    }

    private void loop() {
        while (!own.isAbandoned()) {
            // Read first, or a task that is accepted just before the close could be missed.
            boolean closed = own.isClosed();
            if (!runOwn() && !runGuests()) {
                if (closed) {
                    return;
                }
                park();
            }
        }
    }

    private boolean runOwn() {
        if (!own.isWaiting()) {
            return false;
        }
        for (LaneGroup guest : guests) {
            guest.leaveToOthers();
        }
        return own.runLanes();
    }

    private boolean runGuests() {
        for (LaneGroup guest : guests) {
            if (guest.runLanes()) {
                return true;
            }
        }
        return false;
    }

    private void park() {
        parked = true;
        // Looked at after the mark is set: who adds a task after this look sees the mark and wakes us.
        if (!own.isClosed() && !own.isWaiting() && !aGuestIsWaiting()) {
            LockSupport.park(this);
        }
        parked = false;
    }

    private boolean aGuestIsWaiting() {
        for (LaneGroup guest : guests) {
            if (guest.isWaiting()) {
                return true;
            }
        }
        return false;
    }
}

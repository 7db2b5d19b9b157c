package io.kvorum.engine.read;

import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The read pool: as many lanes as the runtime finds worth having, for ranges that are long or must look at the disk.
 *
 * <p>A task goes to the next lane in turn, and to another one if that is full; when all are full the caller refuses with
 * "too many requests".
 */
public final class ReadLanes {
    private static final int CAPACITY = 10_000;

    private final NodeRuntime runtime;
    private final Lane[] lanes;
    private final Lane scans;
    private final AtomicInteger turn = new AtomicInteger();

    public ReadLanes(NodeRuntime runtime) {
        this.runtime = runtime;
        lanes = new Lane[runtime.parallelism()];
        for (int i = 0; i < lanes.length; i++) {
            lanes[i] = runtime.lane("read-" + i, CAPACITY);
        }
        scans = runtime.lane("read-scan", CAPACITY);
    }

    /** Runs the task on some lane after a while. Any thread. */
    Cancellable schedule(Duration delay, Runnable task) {
        return runtime.schedule(lanes[0], delay, task);
    }

    /** Runs a task that reads the whole storage, on a lane where no range waits behind it; false if that is full. Any thread. */
    public boolean offerScan(Runnable task) {
        return scans.offer(task);
    }

    /** Runs the task on some lane; false if all are full. Any thread. */
    public boolean offer(Runnable task) {
        int first = turn.getAndIncrement() & Integer.MAX_VALUE;
        for (int i = 0; i < lanes.length; i++) {
            if (lanes[(first + i) % lanes.length].offer(task)) {
                return true;
            }
        }
        return false;
    }
}

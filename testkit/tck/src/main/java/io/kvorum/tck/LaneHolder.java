package io.kvorum.tck;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the lanes of a {@link ThreadedRuntime} while the test's thread makes further calls. A lane can stop at a <i>pause point</i>:
 * before a task, and before the task opens, syncs, renames or deletes a file on the {@link FaultyVolume}. It continues to its next point
 * when the test's thread and all other lanes are waiting, so a plug-in that waits for its own lane is only delayed.
 * Experimental until a third-party plug-in's tests use it.
 */
@Experimental
public final class LaneHolder {
    private static final ThreadLocal<LaneHolder> OF_LANE = new ThreadLocal<>();
    private static final int STOPS_MAX = 16;
    /** For a plug-in that spins instead of waiting. Each poll takes at least a millisecond. */
    private static final int POLLS_MAX = 2_000;

    private final Set<Thread> lanes = ConcurrentHashMap.newKeySet();
    private final Set<Thread> stopped = ConcurrentHashMap.newKeySet();
    private final SplittableRandom random = new SplittableRandom(1);
    /** The idle lanes that have been given a task. Their threads' states do not show that until they get a processor. */
    final AtomicInteger waking = new AtomicInteger();

    private volatile @Nullable Hold hold;
    private volatile boolean awaitingStops;
    private int points;

    private record Hold(Thread caller, IntPredicate stopsAt) {}

    LaneHolder() {}

    /** The holder of a runtime's lanes. It has no effect unless that is a {@link ThreadedRuntime}. */
    public static LaneHolder of(NodeRuntime runtime) {
        return runtime instanceof ThreadedRuntime threaded ? threaded.holder : new LaneHolder();
    }

    /** Lets the lanes pass {@code skipped} pause points, and stops them at the following ones. */
    public void holdAfter(int skipped) {
        hold(point -> point >= skipped && point < skipped + STOPS_MAX);
    }

    /** Stops the lanes at the first pause points, and then at random ones, less and less often, so that a long test stays quick. */
    public void holdAtRandom() {
        hold(point -> random.nextInt(1 + point / 8) == 0);
    }

    private synchronized void hold(IntPredicate stopsAt) {
        points = 0;
        hold = new Hold(Thread.currentThread(), stopsAt);
    }

    /** Waits until each lane has stopped at a pause point, is idle or is blocked. The stopped lanes stay stopped. */
    public void awaitStops() {
        awaitingStops = true;
        awaitQuiet(3, () -> waking.get() == 0 && noLaneProceeds());
        awaitingStops = false;
    }

    /** Ends the hold, and waits until the lanes have caught up. Returns how many of them were stopped. */
    public int release() {
        int count = stopped.size();
        hold = null;
        awaitQuiet(
                lanes.isEmpty() ? 0 : 3,
                () -> stopped.isEmpty() && lanes.stream().noneMatch(LaneHolder::isRunning));
        return count;
    }

    void beforeTask(boolean woken) {
        OF_LANE.set(this);
        lanes.add(Thread.currentThread());
        if (woken) {
            waking.decrementAndGet();
        }
        pause();
    }

    /** Does nothing unless the caller is a lane's task. */
    static void pausePoint() {
        LaneHolder holder = OF_LANE.get();
        if (holder != null) {
            holder.pause();
        }
    }

    private void pause() {
        Hold current = hold;
        int polls = current == null ? 0 : quietPolls(current);
        if (current != null && polls > 0) {
            stopped.add(Thread.currentThread());
            awaitQuiet(polls, () -> !current.equals(hold) || isStalled(current.caller()));
            stopped.remove(Thread.currentThread());
        }
    }

    /** Zero if the lane passes this point. Otherwise it varies, so that chance decides which of several lanes continues first. */
    private synchronized int quietPolls(Hold current) {
        return current.stopsAt().test(points++) ? random.nextInt(2, 6) : 0;
    }

    /** A thread that only waits for a processor counts as running, so a busy machine does not shorten a hold. */
    private boolean isStalled(Thread caller) {
        return !isRunning(caller) && !awaitingStops && noLaneProceeds();
    }

    private boolean noLaneProceeds() {
        return lanes.stream().noneMatch(lane -> isRunning(lane) && !stopped.contains(lane));
    }

    private static boolean isRunning(Thread thread) {
        return thread.getState() == Thread.State.RUNNABLE;
    }

    private static void awaitQuiet(int consecutivePolls, BooleanSupplier quiet) {
        for (int poll = 0, left = consecutivePolls; left > 0 && poll < POLLS_MAX; poll++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            left = quiet.getAsBoolean() ? left - 1 : consecutivePolls;
        }
    }
}

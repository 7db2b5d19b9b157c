package io.kvorum.server.runtime;

import static io.kvorum.races.Interleavings.check;
import static io.kvorum.races.Interleavings.concurrently;
import static io.kvorum.races.Interleavings.expect;

import io.kvorum.spi.runtime.Signal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class LaneRacesIT {
    @Test
    void closingRunsTheTasksThatWereAcceptedBefore() {
        check(() -> {
            LaneThread lanes = new LaneThread("lane", Thread.NORM_PRIORITY, (lane, failure) -> {});
            ThreadLane lane = lanes.addLane("lane", 2);
            // LaneThread.join has a timeout, which the model checker does not support.
            CompletableFuture<Thread> started = new CompletableFuture<>();
            lane.offer(() -> started.complete(Thread.currentThread()));
            Thread thread = started.join();
            AtomicInteger runs = new AtomicInteger();

            lane.offer(runs::incrementAndGet);
            lanes.close();
            thread.join();

            expect(runs.get() == 1, "the task has run");
        });
    }

    @Test
    void tasksOfALaneWithTwoThreadsRunOnceAndNeverOverlap() {
        check(() -> {
            LaneGroup group = new LaneGroup((lane, failure) -> {});
            ThreadLane lane = group.addLane("lane", 2);
            int[] runs = {0};
            Runnable task = () -> runs[0]++;

            concurrently(() -> offerAndRun(lane, task, group), () -> offerAndRun(lane, task, group));

            group.runLanes();
            expect(runs[0] == 2, "both increments are kept");
        });
    }

    private static void offerAndRun(ThreadLane lane, Runnable task, LaneGroup group) {
        lane.offer(task);
        group.runLanes();
    }

    @Test
    void aSignalRunsAfterItsLastRaise() {
        check(() -> {
            LaneGroup group = new LaneGroup((lane, failure) -> {});
            AtomicInteger published = new AtomicInteger();
            AtomicInteger seen = new AtomicInteger();
            Signal signal = group.addLane("lane", 2).signal(() -> seen.set(published.get()));
            signal.raise();

            concurrently(group::runLanes, () -> {
                published.set(1);
                signal.raise();
            });

            group.runLanes();
            expect(seen.get() == 1, "the task has seen the last value");
        });
    }
}

package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.Signal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ThreadedNodeRuntimeTest {
    private final ThreadedNodeRuntime runtime = new ThreadedNodeRuntime(Path.of("unused"), 2);

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void tasksOfManyProducersRunOneAtATimeAndEachProducersInOrder() throws Exception {
        int producers = 4;
        int tasks = 50_000;
        Lane lane = runtime.lane("apply", 64, LaneKind.CALLS);
        List<List<Integer>> seen = new ArrayList<>();
        for (int i = 0; i < producers; i++) {
            seen.add(new ArrayList<>());
        }
        CountDownLatch done = new CountDownLatch(producers * tasks);
        Semaphore room = new Semaphore(0);
        for (List<Integer> own : seen) {
            new Thread(() -> offerAll(lane, own, tasks, done, room)).start();
        }
        done.await();
        for (List<Integer> own : seen) {
            assertThat(own).hasSize(tasks).isSorted();
        }
    }

    /** A refused producer blocks until a task has run: spinning would take the processor from the lane. */
    private static void offerAll(Lane lane, List<Integer> seen, int tasks, CountDownLatch done, Semaphore room) {
        for (int i = 0; i < tasks; i++) {
            int number = i;
            while (!lane.offer(() -> {
                seen.add(number);
                done.countDown();
                room.release();
            })) {
                room.acquireUninterruptibly();
            }
        }
    }

    @Test
    void aFullLaneRefuses() throws Exception {
        Lane lane = runtime.lane("read-0", 3);
        CountDownLatch running = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        lane.offer(() -> {
            running.countDown();
            awaitQuietly(release);
        });
        running.await();
        assertThat(lane.offer(() -> {})).isTrue();
        assertThat(lane.offer(() -> {})).isTrue();
        assertThat(lane.offer(() -> {})).isTrue();
        assertThat(lane.offer(() -> {})).isFalse();
        assertThat(lane.depth()).isEqualTo(3);
        release.countDown();
    }

    @Test
    void aSignalRunsAfterEachRaiseAndSeesWhatWasPublished() throws Exception {
        Lane lane = runtime.lane("raft", 4, LaneKind.CALLS);
        AtomicLong published = new AtomicLong();
        AtomicLong seen = new AtomicLong();
        AtomicInteger runs = new AtomicInteger();
        CompletableFuture<Void> sawAll = new CompletableFuture<>();
        Signal signal = lane.signal(() -> {
            runs.incrementAndGet();
            seen.set(published.get());
            if (seen.get() == 200_000) {
                sawAll.complete(null);
            }
        });
        for (int i = 1; i <= 200_000; i++) {
            published.lazySet(i);
            signal.raise();
        }
        sawAll.get(60, TimeUnit.SECONDS);
        assertThat(runs.get()).isLessThanOrEqualTo(200_000);
    }

    @Test
    void aSignalIsNotRefusedByAFullLane() throws Exception {
        Lane lane = runtime.lane("raft", 1, LaneKind.CALLS);
        CountDownLatch release = new CountDownLatch(1);
        CountDownLatch running = new CountDownLatch(1);
        lane.offer(() -> {
            running.countDown();
            awaitQuietly(release);
        });
        running.await();
        assertThat(lane.offer(() -> {})).isTrue();
        CountDownLatch signalled = new CountDownLatch(1);
        lane.signal(signalled::countDown).raise();
        release.countDown();
        assertThat(signalled.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void lanesThatShareAThreadKnowWhichOfThemRuns() throws Exception {
        Lane raft = runtime.lane("raft", 10, LaneKind.CALLS);
        Lane apply = runtime.lane("apply", 10, LaneKind.CALLS);
        CompletableFuture<List<Boolean>> onRaft = new CompletableFuture<>();
        raft.offer(() -> onRaft.complete(List.of(raft.isCurrent(), apply.isCurrent())));
        assertThat(onRaft.get(60, TimeUnit.SECONDS)).containsExactly(true, false);
        assertThat(raft.isCurrent()).isFalse();
        assertThatThrownBy(raft::requireCurrent).hasMessageContaining("must run on lane raft");
        assertThat(runtime.lane("raft", 99, LaneKind.CALLS)).isSameAs(raft);
    }

    /** One thread does all of a single write, as soon as the other one has gone to sleep. */
    @Test
    void theLogsThreadRunsTheLanesThatCallsPassWhateverTheirNames() throws Exception {
        awaitOneThreadFor(runtime.lane("decisions", 10, LaneKind.CALLS), runtime.lane("journal", 10, LaneKind.LOG));
    }

    @Test
    void aLaneWithoutAKindHasItsOwnThreadWhateverItsName() {
        for (String name : List.of("raft", "lease", "wal", "snapshot")) {
            CompletableFuture<Thread> thread = new CompletableFuture<>();
            runtime.lane(name, 1).offer(() -> thread.complete(Thread.currentThread()));
            assertThat(thread.join().getName()).isEqualTo("kvorum-" + name);
            assertThat(thread.join().getPriority()).isEqualTo(Thread.NORM_PRIORITY);
        }
    }

    private static void awaitOneThreadFor(Lane apply, Lane wal) throws Exception {
        Set<Thread> threads;
        do {
            CompletableFuture<Set<Thread>> seen = new CompletableFuture<>();
            wal.offer(() -> {
                Thread first = Thread.currentThread();
                apply.offer(() -> seen.complete(new HashSet<>(List.of(first, Thread.currentThread()))));
            });
            threads = seen.get(60, TimeUnit.SECONDS);
        } while (threads.size() > 1);
    }

    /** Who has no lane {@code wal} may append on the machine's lane: a log knows its writer by the thread (WAL-1). */
    @Test
    void withoutALaneOfTheLogTheOthersKeepTheirThread() throws Exception {
        Lane apply = runtime.lane("apply", 10, LaneKind.CALLS);
        for (int i = 0; i < 10; i++) {
            CompletableFuture<String> thread = new CompletableFuture<>();
            apply.offer(() -> thread.complete(Thread.currentThread().getName()));
            assertThat(thread.get(60, TimeUnit.SECONDS)).isEqualTo("kvorum-apply");
        }
    }

    @Test
    void theOtherThreadRunsThemWhileTheLogIsBusy() throws Exception {
        Lane apply = runtime.lane("apply", 10, LaneKind.CALLS);
        CountDownLatch syncing = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        runtime.lane("wal", 10, LaneKind.LOG).offer(() -> {
            syncing.countDown();
            awaitQuietly(release);
        });
        syncing.await();
        CountDownLatch meanwhile = new CountDownLatch(1);
        apply.offer(meanwhile::countDown);
        assertThat(meanwhile.await(60, TimeUnit.SECONDS)).isTrue();
        release.countDown();
    }

    /** However the threads take turns, nothing is left behind and no two tasks of a lane overlap. */
    @Test
    void nothingIsForgottenBetweenTheThreads() throws Exception {
        Lane apply = runtime.lane("apply", 10, LaneKind.CALLS);
        Lane wal = runtime.lane("wal", 10, LaneKind.LOG);
        int[] turns = {0};
        CountDownLatch done = new CountDownLatch(1);
        Signal[] signals = new Signal[2];
        signals[0] = wal.signal(() -> signals[1].raise());
        signals[1] = apply.signal(() -> {
            if (++turns[0] == 300_000) {
                done.countDown();
            } else if (turns[0] % 30 == 0) {
                new Thread(signals[0]::raise).start();
            } else {
                signals[0].raise();
            }
        });
        signals[0].raise();
        // A lost wake-up stops the turns for good. Their speed says nothing: on a busy machine, each hand-over waits
        // for a core.
        for (long seen = 0; !done.await(60, TimeUnit.SECONDS); seen = runtime.busyNanoseconds()) {
            assertThat(runtime.busyNanoseconds()).as("time spent in turns").isGreaterThan(seen);
        }
        assertThat(turns[0]).isEqualTo(300_000);
    }

    @Test
    void onlyALaneThatCallsDependOnCountsAsStuck() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        for (LaneKind kind : List.of(LaneKind.BACKGROUND, LaneKind.CALLS)) {
            assertThat(runtime.laneRunningFor(Duration.ZERO)).isEmpty();
            CountDownLatch running = new CountDownLatch(1);
            runtime.lane(kind.name(), 1, kind).offer(() -> {
                running.countDown();
                awaitQuietly(release);
            });
            running.await();
        }
        assertThat(runtime.laneRunningFor(Duration.ZERO)).contains("CALLS");
        assertThat(runtime.stuckLane()).isEmpty();
        release.countDown();
    }

    @Test
    void onALargeMachineLanesSpread() {
        LanePlacement large = new LanePlacement(16);
        LanePlacement small = new LanePlacement(4);
        assertThat(large.threadOf("raft", LaneKind.CALLS)).isEqualTo("kvorum-raft");
        assertThat(large.threadOf("sweep", LaneKind.UPKEEP)).isEqualTo("kvorum-sweep");
        assertThat(small.threadOf("sweep", LaneKind.UPKEEP)).isEqualTo(small.threadOf("raft", LaneKind.CALLS));
        for (LaneKind kind : List.of(LaneKind.LOG, LaneKind.WAITING, LaneKind.BACKGROUND)) {
            assertThat(small.threadOf("own", kind)).as(kind.toString()).isEqualTo("kvorum-own");
        }
    }

    @Test
    void clientsGoBeforeSnapshotsAndRebuilds() {

        assertThat(priorityOf(runtime.lane("tidying", 1, LaneKind.BACKGROUND))).isEqualTo(Thread.MIN_PRIORITY);
        for (LaneKind kind : EnumSet.complementOf(EnumSet.of(LaneKind.BACKGROUND))) {
            assertThat(priorityOf(runtime.lane(kind.name(), 1, kind)))
                    .as(kind.name())
                    .isEqualTo(Thread.NORM_PRIORITY);
        }
    }

    private static int priorityOf(Lane lane) {
        CompletableFuture<Integer> priority = new CompletableFuture<>();
        lane.offer(() -> priority.complete(Thread.currentThread().getPriority()));
        return priority.join();
    }

    @Test
    void aTimerWaitsForRoomInItsLane() throws Exception {
        Lane lane = runtime.lane("read-0", 1);
        CountDownLatch running = new CountDownLatch(1);
        CountDownLatch release = new CountDownLatch(1);
        lane.offer(() -> {
            running.countDown();
            awaitQuietly(release);
        });
        running.await();
        lane.offer(() -> {});
        CountDownLatch fired = new CountDownLatch(1);
        CountDownLatch tried = new CountDownLatch(1);
        runtime.schedule(lane, Duration.ZERO, fired::countDown);
        runtime.schedule(runtime.lane("read-1", 1), Duration.ofMillis(1), tried::countDown);
        tried.await();
        assertThat(fired.getCount()).isEqualTo(1);
        release.countDown();
        assertThat(fired.await(60, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void aCancelledTimerDoesNotFireEvenIfItWaitsInItsLane() throws Exception {
        Lane lane = runtime.lane("lease", 10);
        CountDownLatch release = new CountDownLatch(1);
        lane.offer(() -> awaitQuietly(release));
        AtomicInteger fired = new AtomicInteger();
        Cancellable timer = runtime.schedule(lane, Duration.ZERO, fired::incrementAndGet);
        CountDownLatch later = new CountDownLatch(1);
        runtime.schedule(lane, Duration.ofMillis(1), later::countDown);
        timer.cancel();
        release.countDown();
        later.await();
        assertThat(fired).hasValue(0);
    }

    @Test
    void aTaskThatThrowsHaltsTheNodeAndNothingRunsAfterIt() throws Exception {
        Lane lane = runtime.lane("apply", 10, LaneKind.CALLS);
        CompletableFuture<ThreadedNodeRuntime.Halt> halted = new CompletableFuture<>();
        runtime.halted().thenAccept(halted::complete);
        AtomicInteger after = new AtomicInteger();
        lane.offer(() -> {
            lane.offer(after::incrementAndGet);
            throw new IllegalStateException("broken invariant");
        });
        ThreadedNodeRuntime.Halt halt = halted.get(60, TimeUnit.SECONDS);
        assertThat(halt.reason()).contains("lane apply");
        assertThat(halt.cause()).get().extracting(Throwable::getMessage).isEqualTo("broken invariant");
        runtime.close(Duration.ofMinutes(1));

        assertThat(after).hasValue(0);
        assertThat(lane.offer(() -> {})).isFalse();
    }

    @Test
    void closingRunsWhatWaits() throws Exception {
        Lane lane = runtime.lane("wal", 100, LaneKind.LOG);
        AtomicInteger ran = new AtomicInteger();
        CountDownLatch release = new CountDownLatch(1);
        lane.offer(() -> awaitQuietly(release));
        for (int i = 0; i < 50; i++) {
            lane.offer(ran::incrementAndGet);
        }
        release.countDown();
        runtime.close(Duration.ofMinutes(1));

        assertThat(ran).hasValue(50);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

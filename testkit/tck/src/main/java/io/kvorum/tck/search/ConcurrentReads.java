package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import io.kvorum.tck.Await;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Threads that repeat a read while the scenario continues. Experimental until plug-in authors need to call it. */
@Experimental
public final class ConcurrentReads {
    private static final int THREADS = 3;
    /** Leaves the processor to the writer. On a single core, each thread that wakes up may also interrupt another in its call. */
    private static final int PAUSE_NANOS_MAX = 400_000;

    private static final int ROUND_SECONDS_MAX = 60;

    private final AtomicLong requestedRound = new AtomicLong();
    private final AtomicLongArray finishedRounds = new AtomicLongArray(THREADS);
    private final AtomicReference<@Nullable Throwable> firstFailure = new AtomicReference<>();
    private final List<CompletableFuture<Void>> readers;
    private volatile boolean stopped;
    private volatile boolean closing;

    public ConcurrentReads(Consumer<SplittableRandom> read) {
        readers = IntStream.range(0, THREADS)
                .mapToObj(number ->
                        CompletableFuture.runAsync(() -> repeat(read, number), task -> start(task, "search-reader")))
                .toList();
    }

    /** Runs a task on a new thread, which does not keep the JVM alive if the plug-in hangs. */
    public static void start(Runnable task) {
        start(task, "search-concurrent");
    }

    private static void start(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void repeat(Consumer<SplittableRandom> read, int number) {
        SplittableRandom random = new SplittableRandom(number);
        while (!stopped) {
            long round = requestedRound.get();
            try {
                read.accept(random);
            } catch (Throwable failure) {
                if (!closing) {
                    firstFailure.compareAndSet(null, failure);
                    stopped = true;
                }
            }
            finishedRounds.set(number, round);
            LockSupport.parkNanos(random.nextInt(PAUSE_NANOS_MAX));
        }
    }

    /**
     * Waits until each thread has begun and finished a read, so that a slow machine does not check less. Throws what a thread has thrown.
     */
    public void awaitRound() {
        long round = requestedRound.incrementAndGet();
        Await.until(
                () -> stopped || IntStream.range(0, THREADS).allMatch(number -> finishedRounds.get(number) == round),
                ROUND_SECONDS_MAX,
                "the concurrent readers");
        if (stopped) {
            stop();
        }
    }

    /** The plug-in is about to be closed, as after a halt. Reads may then fail in any way, but must return. */
    public void expectClose() {
        closing = true;
    }

    /** Waits for all threads, and throws the first failure of any. May be repeated. */
    public void stop() {
        stopped = true;
        readers.forEach(Await::result);
        Throwable failure = firstFailure.get();
        if (failure != null) {
            throw new AssertionError("on a concurrent reader: " + Finding.describe(failure), failure);
        }
    }
}

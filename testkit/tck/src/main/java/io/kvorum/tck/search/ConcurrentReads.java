package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import io.kvorum.tck.Await;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Two threads that repeat a read while the scenario continues. */
@Experimental
public final class ConcurrentReads {
    private static final int ROUNDS_MIN = 3;
    private static final int PAUSE_NANOS = 200_000;

    private final List<CompletableFuture<Void>> readers;
    private volatile boolean stopped;

    public ConcurrentReads(Consumer<SplittableRandom> read) {
        readers = IntStream.range(0, 2)
                .mapToObj(seed -> CompletableFuture.runAsync(() -> repeat(read, seed), ConcurrentReads::start))
                .toList();
    }

    /** Runs a task on a new thread, which does not keep the JVM alive if the plug-in hangs. */
    public static void start(Runnable task) {
        Thread thread = new Thread(task, "search-concurrent");
        thread.setDaemon(true);
        thread.start();
    }

    private void repeat(Consumer<SplittableRandom> read, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < ROUNDS_MIN || !stopped; round++) {
            read.accept(random);
            LockSupport.parkNanos(PAUSE_NANOS); // leaves the processor to the writer
        }
    }

    /** Waits for both threads, and throws what they threw. May be repeated. */
    public void stop() {
        stopped = true;
        Throwable failure = Await.result(CompletableFuture.allOf(readers.toArray(CompletableFuture[]::new))
                .handle((done, wrapped) -> wrapped == null ? null : wrapped.getCause()));
        if (failure != null) {
            throw new AssertionError("on a concurrent reader: " + failure, failure);
        }
    }
}

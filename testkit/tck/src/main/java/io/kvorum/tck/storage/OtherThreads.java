package io.kvorum.tck.storage;

import io.kvorum.tck.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Makes a scenario's calls on other threads. They are reused like a member's, because a storage may keep something for each thread. */
final class OtherThreads implements AutoCloseable {
    private final ExecutorService secondWriter = Executors.newSingleThreadExecutor(OtherThreads::daemon);
    private final ExecutorService threads = Executors.newCachedThreadPool(OtherThreads::daemon);
    private final List<CompletableFuture<Void>> started = new ArrayList<>();
    private boolean writerMoves;
    private int writes;

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "search-other");
        thread.setDaemon(true);
        return thread;
    }

    /** From now on, the writer changes its thread between calls. */
    void moveWriter() {
        writerMoves = true;
    }

    boolean writerMoves() {
        return writerMoves;
    }

    /** Makes one of the writer's calls. */
    <T> T call(Supplier<T> call) {
        return writerMoves && writes++ % 3 > 0
                ? Await.result(CompletableFuture.supplyAsync(call, secondWriter))
                : call.get();
    }

    void run(Runnable call) {
        call(() -> {
            call.run();
            return true;
        });
    }

    /** Makes a call that any thread may make. While the writer moves, it is not the scenario's own thread. */
    void runElsewhere(Runnable call) {
        if (writerMoves) {
            Await.result(CompletableFuture.runAsync(call, threads));
        } else {
            call.run();
        }
    }

    <T> CompletableFuture<T> supply(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, threads);
    }

    /** Starts a call that runs beside the writer's next step. */
    void start(Runnable call) {
        started.add(CompletableFuture.runAsync(call, threads));
    }

    /** Waits for the calls that were started, and throws what they threw. */
    void await() {
        while (!started.isEmpty()) {
            Await.result(started.remove(0));
        }
    }

    @Override
    public void close() {
        secondWriter.shutdown();
        threads.shutdown();
        await();
    }
}

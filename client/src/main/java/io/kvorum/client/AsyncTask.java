package io.kvorum.client;

import io.kvorum.client.error.EtcdException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The future of a blocking task on its own thread. Cancelling it interrupts the task. */
final class AsyncTask<T> extends CompletableFuture<T> {
    private final Callable<? extends T> task;
    private final Object lock = new Object();
    private @Nullable Thread running;

    private AsyncTask(Callable<? extends T> task) {
        this.task = task;
    }

    static <T> CompletableFuture<T> start(Calls calls, Callable<? extends T> task) {
        AsyncTask<T> call = new AsyncTask<>(task);
        // Also covers orTimeout and any other completion from outside.
        call.whenComplete((result, failure) -> call.interrupt());
        try {
            calls.members.start("etcd-client task", call::run);
        } catch (EtcdException closed) {
            call.completeExceptionally(closed);
        }
        return call;
    }

    private void run() {
        synchronized (lock) {
            if (isDone()) {
                return;
            }
            running = Thread.currentThread();
        }
        try {
            T result = callTask();
            if (!complete(result) && result instanceof AutoCloseable unclaimed) {
                unclaimed.close();
            }
        } catch (Throwable failure) {
            completeExceptionally(failure);
        }
    }

    private T callTask() throws Exception {
        try {
            return task.call();
        } finally {
            synchronized (lock) {
                running = null;
                // The interrupt was meant for the task, not for dependent stages or the cleanup.
                Thread.interrupted();
            }
        }
    }

    private void interrupt() {
        synchronized (lock) {
            if (running != null) {
                running.interrupt();
            }
        }
    }
}

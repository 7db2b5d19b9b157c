package io.kvorum.spi.service;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The timer's task for {@link ServiceContext#repeatWhileResponsible}. */
final class BackgroundWork implements Runnable {
    private final ServiceContext context;
    private final Supplier<? extends CompletionStage<?>> work;
    private volatile boolean responsible;
    private volatile boolean running;

    BackgroundWork(ServiceContext context, Supplier<? extends CompletionStage<?>> work) {
        this.context = context;
        this.work = work;
    }

    void setResponsible(boolean now) {
        responsible = now;
    }

    @Override
    public void run() {
        if (responsible && !running) {
            running = true;
            start().whenComplete((result, failure) -> {
                running = false;
                if (failure != null) {
                    // Unlike a task on the executor, a timer does not report the errors that a shutdown causes.
                    context.schedule(Duration.ZERO, () -> Stages.rethrow(failure));
                }
            });
        }
    }

    private CompletionStage<?> start() {
        try {
            return Objects.requireNonNull(work.get(), "the stage of the background work");
        } catch (Throwable failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }
}

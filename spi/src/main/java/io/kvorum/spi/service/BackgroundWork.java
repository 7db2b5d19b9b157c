package io.kvorum.spi.service;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The timer's task for {@link ServiceContext#repeatWhileResponsible}. */
final class BackgroundWork implements Runnable {
    private static final long OVERDUE_NANOSECONDS = Duration.ofMinutes(1).toNanos();

    private final ServiceContext context;
    private final Supplier<? extends CompletionStage<?>> work;
    private volatile boolean responsible;
    private volatile CompletableFuture<?> latest = CompletableFuture.completedFuture(null);
    private volatile long startedAt;

    BackgroundWork(ServiceContext context, Supplier<? extends CompletionStage<?>> work) {
        this.context = context;
        this.work = work;
    }

    void setResponsible(boolean now) {
        // A run of an earlier term does not block this one: it may overlap with another member's run anyway.
        latest = CompletableFuture.completedFuture(null);
        responsible = now;
    }

    @Override
    public void run() {
        long now = context.runtime().clock().nanoseconds();
        if (responsible && latest.isDone()) {
            CompletableFuture<?> run = new CompletableFuture<>();
            latest = run;
            startedAt = now;
            start().whenComplete((result, failure) -> {
                run.complete(null);
                if (failure != null) {
                    // Unlike a task on the executor, a timer does not report the errors that a shutdown causes.
                    context.schedule(Duration.ZERO, () -> Stages.rethrow(failure));
                }
            });
        } else if (responsible && now - startedAt >= OVERDUE_NANOSECONDS) {
            throw KvorumException.withText(
                    StatusCode.DEADLINE_EXCEEDED,
                    "a run has not completed after "
                            + Duration.ofNanos(now - startedAt).toSeconds()
                            + " s, and no other starts until it does; if it is stuck, restart this member and fix the service");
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

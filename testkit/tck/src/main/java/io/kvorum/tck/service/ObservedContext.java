package io.kvorum.tck.service;

import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.service.ServiceContext;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A member's context, through which the kit sees a service's inner calls, its repeating timers and the exceptions in its tasks. */
final class ObservedContext implements ServiceContext {
    final ServiceContext member;
    private final ServiceUnderTest observer;
    private final Services services;
    private final Set<Cancellable> repeating = ConcurrentHashMap.newKeySet();

    ObservedContext(ServiceContext member, ServiceUnderTest observer) {
        this.member = member;
        this.observer = observer;
        this.services = observer.inner().before(member.services());
        observer.inner().ignoreBackgroundWork(member.ownContext());
        member.executor().execute(observer.callers::noteServiceThread);
    }

    int repeatingTimers() {
        return repeating.size();
    }

    @Override
    public NodeRuntime runtime() {
        return member.runtime();
    }

    @Override
    public Services services() {
        return services;
    }

    @Override
    public Executor executor() {
        return task -> observer.lane.execute(observer.callers.deferred(task));
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
        PendingWork.Item item = observer.pending.add(delay);
        Cancellable timer = member.schedule(delay, timerTask(item::end, task));
        return () -> {
            item.end();
            timer.cancel();
        };
    }

    @Override
    public Cancellable repeat(Duration interval, Runnable task) {
        PendingWork.Item item = observer.pending.add(interval);
        Cancellable timer = counted(member.repeat(interval, timerTask(item::repeat, task)));
        return () -> {
            item.end();
            timer.cancel();
        };
    }

    /** A timer that background work has started does not handle that work's results for ever. */
    private Runnable timerTask(Runnable onRun, Runnable task) {
        CallerTracker callers = observer.callers;
        Runnable tracked = callers.isForCaller() ? callers.deferred(task) : callers.inBackground(task);
        return () -> {
            onRun.run();
            observer.run(tracked);
        };
    }

    private Cancellable counted(Cancellable timer) {
        repeating.add(timer);
        return () -> {
            repeating.remove(timer);
            timer.cancel();
        };
    }

    /** An inner call's error is no flaw of the work, because the kit stops the member at any time. */
    @Override
    public Cancellable repeatWhileResponsible(Duration interval, Supplier<? extends CompletionStage<?>> work) {
        return counted(member.repeatWhileResponsible(interval, () -> {
            CompletableFuture<CompletionStage<?>> started = new CompletableFuture<>();
            started.completeAsync(
                    work, task -> observer.callers.inBackground(task).run());
            return started.thenCompose(run -> run.thenRun(() -> {})).whenComplete((unused, failure) -> {
                if (failure instanceof CompletionException fault && !(fault.getCause() instanceof KvorumException)) {
                    observer.noteFault(fault);
                }
            });
        }));
    }

    @Override
    public void onLeadership(Consumer<Boolean> listener) {
        member.onLeadership(observed(listener));
    }

    @Override
    public void onResponsibility(Consumer<Boolean> listener) {
        member.onResponsibility(observed(listener));
    }

    private Consumer<Boolean> observed(Consumer<Boolean> listener) {
        return state -> observer.run(observer.callers.inBackground(() -> listener.accept(state)));
    }

    @Override
    public String userOf(RequestContext call) {
        return member.userOf(call);
    }

    @Override
    public RequestContext ownContext() {
        return member.ownContext();
    }
}

package io.kvorum.tck.service;

import io.kvorum.api.RequestContext;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.service.ServiceContext;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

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
        return observer.lane;
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
        return member.schedule(delay, () -> observer.run(task));
    }

    @Override
    public Cancellable repeat(Duration interval, Runnable task) {
        Cancellable timer = member.repeat(interval, () -> observer.run(task));
        repeating.add(timer);
        return () -> {
            repeating.remove(timer);
            timer.cancel();
        };
    }

    @Override
    public void onLeadership(Consumer<Boolean> listener) {
        member.onLeadership(leading -> observer.run(() -> listener.accept(leading)));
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

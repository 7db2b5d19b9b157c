package io.kvorum.server.hosting;

import io.kvorum.api.CallMemory;
import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.call.ForwardingContext;
import io.kvorum.engine.call.GuardedMemory;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The context of a call at a service. An exception in any task of the call fails it, and cancels its inner calls. */
final class ServiceCall extends ForwardingContext {
    enum Kind {
        UNARY,
        STREAM,
        /** As etcd's services see the call. Their cancel actions do not wait for the lane, because the service may block. */
        INNER
    }

    private final ServiceLane lane;
    private final String activity;
    private final Consumer<KvorumException> onFailure;
    private final Kind kind;
    private final CallMemory memory;

    /** Where the member completes inner calls, before their results move to the lane. */
    private final Executor innerHome;

    private volatile Registration link = () -> {};

    /** @param onFailure ends the call with an error; on the lane */
    private ServiceCall(
            RequestContext caller,
            ServiceLane lane,
            String activity,
            CancelActions cancellation,
            Consumer<KvorumException> onFailure,
            Kind kind,
            CallMemory memory,
            Executor innerHome) {
        super(caller, cancellation);
        this.lane = lane;
        this.activity = activity;
        this.onFailure = onFailure;
        this.kind = kind;
        this.memory = memory;
        this.innerHome = innerHome;
    }

    static ServiceCall of(
            Kind kind, RequestContext caller, ServiceLane lane, String activity, Consumer<KvorumException> onFailure) {
        return of(kind, caller, lane, activity, onFailure, caller.homeExecutor());
    }

    private static ServiceCall of(
            Kind kind,
            RequestContext caller,
            ServiceLane lane,
            String activity,
            Consumer<KvorumException> onFailure,
            Executor innerHome) {
        ServiceCall call = new ServiceCall(
                caller, lane, activity, new CancelActions(), onFailure, kind, caller.memory(), innerHome);
        caller.onCancel(call::cancel);
        return call;
    }

    /**
     * For a context that the service has made itself, where no client waits for an error. Its executor is not used, because the thread that
     * applies the log would call it.
     */
    static ServiceCall background(RequestContext context, ServiceLane lane) {
        return of(
                Kind.UNARY, context, lane, ServiceFailures.BACKGROUND, lane.failures::onBackgroundError, Runnable::run);
    }

    /**
     * The context of one inner call. It has cancel actions of its own, so that those of finished calls do not pile up in a long stream.
     */
    ServiceCall inner() {
        ServiceCall inner = new ServiceCall(
                wrapped,
                lane,
                activity,
                new CancelActions(),
                this::fail,
                Kind.INNER,
                kind == Kind.STREAM ? new BorrowedMemory(memory) : memory,
                innerHome);
        inner.link = cancellation.add(inner::cancel);
        return inner;
    }

    @Override
    public boolean isNested() {
        return kind == Kind.INNER;
    }

    /** The inner call has ended, so it need not be cancelled with its outer call. */
    void unlink() {
        link.remove();
    }

    /** Passes the result of an inner call to the service. */
    void finish(Runnable delivery) {
        unlink();
        execute(() -> {
            if (memory instanceof BorrowedMemory borrowed) {
                borrowed.giveAll();
            }
            delivery.run();
        });
    }

    void execute(Runnable task) {
        lane.execute(activity, task, this::fail);
    }

    /** On the lane; for the call of a client, on any thread. */
    void fail(KvorumException error) {
        onFailure.accept(error);
        cancel();
    }

    @Override
    public Registration onCancel(Runnable action) {
        return cancellation.add(kind == Kind.INNER ? action : () -> execute(action));
    }

    @Override
    public RequestContext detached() {
        return new ServiceCall(
                wrapped.detached(),
                lane,
                activity,
                new CancelActions(),
                onFailure,
                kind,
                CallMemory.UNBOUNDED,
                innerHome);
    }

    @Override
    public Executor homeExecutor() {
        return kind == Kind.INNER ? innerHome : this::execute;
    }

    @Override
    public CallMemory memory() {
        return kind == Kind.INNER ? memory : new GuardedMemory(memory, this::execute);
    }
}

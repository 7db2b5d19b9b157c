package io.kvorum.server.hosting;

import io.kvorum.api.CallMemory;
import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The context of a call at a service. An exception in any task of the call fails it, and cancels its inner calls.
 *
 * @param onFailure ends the call with an error; on the lane
 */
record ServiceCall(
        RequestContext caller,
        ServiceLane lane,
        CancelActions cancellation,
        Consumer<KvorumException> onFailure,
        Kind kind,
        CallMemory memory)
        implements RequestContext {

    enum Kind {
        UNARY,
        STREAM,
        /** As etcd's services see the call. Their cancel actions do not wait for the lane, because the service may block. */
        INNER
    }

    static ServiceCall of(Kind kind, RequestContext caller, ServiceLane lane, Consumer<KvorumException> onFailure) {
        ServiceCall call = new ServiceCall(caller, lane, new CancelActions(), onFailure, kind, caller.memory());
        caller.onCancel(call::cancel);
        return call;
    }

    /** For a context that the service has made itself, where no client waits for an error. */
    static ServiceCall background(RequestContext context, ServiceLane lane) {
        return of(Kind.UNARY, context, lane, lane::logUnseen);
    }

    /** The context of one inner call. */
    ServiceCall inner() {
        return new ServiceCall(
                caller,
                lane,
                cancellation,
                onFailure,
                Kind.INNER,
                kind == Kind.STREAM ? new BorrowedMemory(memory) : memory);
    }

    /** Passes the result of an inner call to the service. */
    void finish(Runnable delivery) {
        execute(() -> {
            if (memory instanceof BorrowedMemory borrowed) {
                borrowed.giveAll();
            }
            delivery.run();
        });
    }

    void execute(Runnable task) {
        lane.execute(task, this::fail);
    }

    /** On the lane. */
    void fail(KvorumException error) {
        onFailure.accept(error);
        cancel();
    }

    void cancel() {
        if (cancellation.cancel()) {
            cancellation.run();
        }
    }

    @Override
    public boolean cancelled() {
        return cancellation.isCancelled() || caller.cancelled();
    }

    @Override
    public Registration onCancel(Runnable action) {
        return cancellation.add(kind == Kind.INNER ? action : () -> execute(action));
    }

    @Override
    public RequestContext detached() {
        return new ServiceCall(caller.detached(), lane, new CancelActions(), onFailure, kind, CallMemory.UNBOUNDED);
    }

    @Override
    public Executor homeExecutor() {
        return kind == Kind.INNER ? caller.homeExecutor() : this::execute;
    }

    @Override
    public long deadlineNanos() {
        return caller.deadlineNanos();
    }

    @Override
    public String peerAddress() {
        return caller.peerAddress();
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return caller.certificateChain();
    }

    @Override
    public Optional<String> token() {
        return caller.token();
    }

    @Override
    public boolean requireLeader() {
        return caller.requireLeader();
    }

    @Override
    public boolean gateway() {
        return caller.gateway();
    }

    @Override
    public Optional<String> userV2() {
        return caller.userV2();
    }

    @Override
    public Optional<String> passwordV2() {
        return caller.passwordV2();
    }

    @Override
    public Optional<String> retryId() {
        return caller.retryId();
    }

    @Override
    public Optional<String> metadata(String name) {
        return caller.metadata(name);
    }
}

package io.kvorum.engine;

import io.kvorum.api.CallMemory;
import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The context and the sink of a stream that any thread can {@linkplain #end end}. To its service, that looks as if the client had gone. */
final class EndableStream<A> implements RequestContext, Sink<A> {
    private final RequestContext call;
    private final Sink<A> sink;
    private final Consumer<EndableStream<A>> onRelease;
    private final CancelActions cancellation = new CancelActions();

    /** Written under this object's lock, so that the end follows the last element. */
    private volatile boolean ended;

    private long responses;

    /** @param onRelease runs when the stream is over, possibly more than once */
    EndableStream(RequestContext call, Sink<A> sink, Consumer<EndableStream<A>> onRelease) {
        this.call = call;
        this.sink = sink;
        this.onRelease = onRelease;
    }

    void start() {
        call.onCancel(this::cancel);
    }

    /** Fails the stream and cancels its service. */
    void end(KvorumException reason) {
        fail(reason);
        cancel();
    }

    void release() {
        onRelease.accept(this);
    }

    private void cancel() {
        release();
        if (cancellation.cancel()) {
            cancellation.run();
        }
    }

    @Override
    public synchronized boolean offer(A element) {
        boolean accepted = !ended && sink.offer(element);
        responses += accepted ? 1 : 0;
        return accepted;
    }

    synchronized long responses() {
        return responses;
    }

    @Override
    public boolean isReady() {
        return !ended && sink.isReady();
    }

    @Override
    public void onReady(Runnable signal) {
        sink.onReady(signal);
    }

    @Override
    public void complete() {
        if (markEnded()) {
            release();
            sink.complete();
        }
    }

    @Override
    public void fail(KvorumException failure) {
        if (markEnded()) {
            release();
            sink.fail(failure);
        }
    }

    private synchronized boolean markEnded() {
        boolean first = !ended;
        ended = true;
        return first;
    }

    @Override
    public boolean cancelled() {
        return cancellation.isCancelled() || call.cancelled();
    }

    @Override
    public Registration onCancel(Runnable action) {
        return cancellation.add(action);
    }

    @Override
    public long deadlineNanos() {
        return call.deadlineNanos();
    }

    @Override
    public String peerAddress() {
        return call.peerAddress();
    }

    @Override
    public List<X509Certificate> certificateChain() {
        return call.certificateChain();
    }

    @Override
    public Optional<String> token() {
        return call.token();
    }

    @Override
    public boolean requireLeader() {
        return call.requireLeader();
    }

    @Override
    public boolean gateway() {
        return call.gateway();
    }

    @Override
    public RequestContext detached() {
        return call.detached();
    }

    @Override
    public Executor homeExecutor() {
        return call.homeExecutor();
    }

    @Override
    public CallMemory memory() {
        return call.memory();
    }

    @Override
    public Optional<String> retryId() {
        return call.retryId();
    }

    @Override
    public Optional<String> metadata(String name) {
        return call.metadata(name);
    }
}

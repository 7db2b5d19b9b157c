package io.kvorum.engine.call;

import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The context and the sink of a stream that any thread can {@linkplain #end end}. To its service, that looks as if the client had gone. */
public class EndableStream<A> extends ForwardingContext implements Sink<A> {
    private final Sink<A> sink;
    private final Consumer<@Nullable KvorumException> onEnd;

    /** Written under this object's lock, so that the end follows the last element. */
    private volatile boolean ended;

    private long responses;

    /** @param onEnd gets the stream's error, or null, just before the client does */
    public EndableStream(RequestContext call, Sink<A> sink, Consumer<@Nullable KvorumException> onEnd) {
        super(call, new CancelActions());
        this.sink = sink;
        this.onEnd = onEnd;
    }

    /** Fails the stream and cancels its service. */
    void end(KvorumException reason) {
        fail(reason);
        cancel();
    }

    public boolean hasEnded() {
        return ended;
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
            onEnd.accept(null);
            sink.complete();
        }
    }

    @Override
    public void fail(KvorumException failure) {
        if (markEnded()) {
            onEnd.accept(failure);
            sink.fail(failure);
        }
    }

    private synchronized boolean markEnded() {
        boolean first = !ended;
        ended = true;
        return first;
    }
}

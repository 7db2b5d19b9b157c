package io.kvorum.server.hosting;

import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Passes a stream to a sink on a lane, one element at a time, so that the sink's back-pressure still reaches the producer. */
final class LaneSink<T> implements Sink<T> {
    private final Sink<T> target;
    private final Executor lane;
    private volatile Runnable readySignal = () -> {};
    private volatile boolean ready = true;

    // Confined to the lane.
    private @Nullable T element;
    private @Nullable Runnable end;

    LaneSink(Sink<T> target, Executor lane) {
        this.target = target;
        this.lane = lane;
        lane.execute(() -> target.onReady(() -> lane.execute(this::deliver)));
    }

    @Override
    public boolean offer(T next) {
        if (!ready) {
            return false;
        }
        ready = false;
        lane.execute(() -> {
            element = next;
            deliver();
        });
        return true;
    }

    private void deliver() {
        if (element != null && target.offer(element)) {
            element = null;
            ready = true;
            readySignal.run();
        }
        Runnable due = end;
        if (element == null && due != null) {
            end = () -> {};
            due.run();
        }
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public void onReady(Runnable signal) {
        readySignal = signal;
    }

    @Override
    public void complete() {
        endWith(target::complete);
    }

    @Override
    public void fail(KvorumException failure) {
        endWith(() -> target.fail(failure));
    }

    private void endWith(Runnable action) {
        lane.execute(() -> {
            end = end == null ? action : end;
            deliver();
        });
    }
}

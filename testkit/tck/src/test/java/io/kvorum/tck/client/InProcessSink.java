package io.kvorum.tck.client;

import io.kvorum.api.Sink;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.tck.client.InProcessConnection.Said;
import java.util.Queue;

/** The changes that a client has not read, up to {@value #EVENTS_MAX}. */
final class InProcessSink implements Sink<WatchAnswer> {
    private static final int EVENTS_MAX = 4;

    private final Queue<Said> said;
    private Runnable signal = () -> {};
    private int unread;
    private boolean closed;

    InProcessSink(Queue<Said> said) {
        this.said = said;
    }

    @Override
    public synchronized boolean offer(WatchAnswer answer) {
        if (!isReady()) {
            return false;
        }
        for (Event event : answer.toMessage().getEventsList()) {
            unread++;
            said.add(new Said(event.getKv().getValue().toStringUtf8(), null, this::taken));
        }
        return true;
    }

    private void taken() {
        Runnable next;
        synchronized (this) {
            unread--;
            next = signal;
        }
        next.run();
    }

    @Override
    public synchronized boolean isReady() {
        return !closed && unread < EVENTS_MAX;
    }

    @Override
    public synchronized void onReady(Runnable newSignal) {
        signal = newSignal;
    }

    @Override
    public void complete() {
        close();
    }

    @Override
    public synchronized void fail(KvorumException failure) {
        if (!closed) {
            closed = true;
            said.add(new Said(null, failure, () -> {}));
        }
    }

    synchronized void close() {
        closed = true;
    }
}

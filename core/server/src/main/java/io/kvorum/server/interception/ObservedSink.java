package io.kvorum.server.interception;

import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.interceptor.Outcome;

/** Reports the end of a stream to the interceptors. A refusal may end it while the service is offering a response. */
final class ObservedSink<A> implements Sink<A> {
    private final InterceptedCall call;
    private final Sink<A> client;
    private volatile boolean ended;

    ObservedSink(InterceptedCall call, Sink<A> client) {
        this.call = call;
        this.client = client;
    }

    boolean hasEnded() {
        return ended;
    }

    @Override
    public synchronized boolean offer(A response) {
        return !ended && client.offer(response);
    }

    @Override
    public boolean isReady() {
        return !ended && client.isReady();
    }

    @Override
    public void onReady(Runnable signal) {
        client.onReady(signal);
    }

    @Override
    public void complete() {
        if (markEnded()) {
            call.end(Outcome.success());
            client.complete();
        }
    }

    @Override
    public void fail(KvorumException error) {
        if (markEnded()) {
            call.end(Outcome.failure(error));
            client.fail(error);
        }
    }

    private synchronized boolean markEnded() {
        boolean first = !ended;
        ended = true;
        return first;
    }
}

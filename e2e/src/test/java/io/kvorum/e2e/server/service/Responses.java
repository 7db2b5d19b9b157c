package io.kvorum.e2e.server.service;

import com.google.protobuf.StringValue;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.tck.Await;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Collects a stream's responses as strings, and then its error or {@link #END}. */
final class Responses implements Sink<StringValue> {
    static final String END = "the end";

    private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

    Object next() {
        Await.until(() -> !received.isEmpty(), 60, "a response or the end of the stream");
        return received.remove();
    }

    @Override
    public boolean offer(StringValue response) {
        return received.add(response.getValue());
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public void onReady(Runnable signal) {
        signal.run(); // A transport may signal without need.
    }

    @Override
    public void complete() {
        received.add(END);
    }

    @Override
    public void fail(KvorumException error) {
        received.add(error);
    }
}

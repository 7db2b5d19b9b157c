package io.kvorum.engine;

import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import java.util.ArrayList;
import java.util.List;

/** What a stream gives a client that reads as much as it is told to, and how it ends. */
final class StreamAnswers<A> implements Sink<A> {
    final List<A> elements = new ArrayList<>();
    int room = Integer.MAX_VALUE;
    boolean completed;
    KvorumException failure;
    private Runnable ready = () -> {};

    @Override
    public boolean offer(A element) {
        return isReady() && elements.add(element);
    }

    @Override
    public boolean isReady() {
        return elements.size() < room;
    }

    @Override
    public void onReady(Runnable signal) {
        ready = signal;
    }

    /** Reads so many elements in all, and no more. */
    void read(int newRoom) {
        room = newRoom;
        ready.run();
    }

    @Override
    public void complete() {
        completed = true;
    }

    @Override
    public void fail(KvorumException newFailure) {
        failure = newFailure;
    }
}

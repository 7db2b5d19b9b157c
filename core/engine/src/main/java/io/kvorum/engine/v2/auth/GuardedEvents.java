package io.kvorum.engine.v2.auth;

import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.v2.KeyAnswer;
import java.util.function.BooleanSupplier;

/** Rejects events once the caller's admission is no longer valid, which ends a wait. */
record GuardedEvents(Sink<KeyAnswer> sink, BooleanSupplier admitted) implements Sink<KeyAnswer> {
    @Override
    public boolean offer(KeyAnswer answer) {
        return (!(answer instanceof KeyAnswer.Event) || admitted.getAsBoolean()) && sink.offer(answer);
    }

    @Override
    public boolean isReady() {
        return sink.isReady();
    }

    @Override
    public void onReady(Runnable signal) {
        sink.onReady(signal);
    }

    @Override
    public void complete() {
        sink.complete();
    }

    @Override
    public void fail(KvorumException failure) {
        sink.fail(failure);
    }
}

package io.kvorum.api;

import io.kvorum.api.error.KvorumException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A sink whose methods are given as functions. */
record DerivedSink<T>(
        Predicate<T> taker,
        BooleanSupplier ready,
        Consumer<Runnable> signals,
        Runnable onComplete,
        Consumer<KvorumException> onFailure)
        implements Sink<T> {
    @Override
    public boolean offer(T element) {
        return taker.test(element);
    }

    @Override
    public boolean isReady() {
        return ready.getAsBoolean();
    }

    @Override
    public void onReady(Runnable signal) {
        signals.accept(signal);
    }

    @Override
    public void complete() {
        onComplete.run();
    }

    @Override
    public void fail(KvorumException failure) {
        onFailure.accept(failure);
    }
}

package io.kvorum.engine.progress;

import java.util.concurrent.atomic.AtomicLong;

/** Counts the units of work that a stage has begun and finished. Any thread. */
public final class WorkCount {
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong finished = new AtomicLong();

    public void begin() {
        begun.incrementAndGet();
    }

    public void finish() {
        finished.incrementAndGet();
    }

    long begun() {
        return begun.get();
    }

    long finished() {
        return finished.get();
    }
}

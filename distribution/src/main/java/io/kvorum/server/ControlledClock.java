package io.kvorum.server;

import io.kvorum.spi.runtime.Clock;

/** Marks the clock that a test has passed to {@link Kvorum.Builder#clock}, which need not say so itself. */
record ControlledClock(Clock source) implements Clock {
    @Override
    public long nanoseconds() {
        return source.nanoseconds();
    }

    @Override
    public long wallMilliseconds() {
        return source.wallMilliseconds();
    }

    @Override
    public boolean isControlled() {
        return true;
    }
}

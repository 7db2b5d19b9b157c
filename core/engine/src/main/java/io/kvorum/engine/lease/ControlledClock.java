package io.kvorum.engine.lease;

import io.kvorum.spi.runtime.Clock;

/** Marks a clock that a test controls. Its jumps are deliberate, so all of its time counts against leases, even if it looks like a pause. */
public record ControlledClock(Clock source) implements Clock {
    @Override
    public long nanoseconds() {
        return source.nanoseconds();
    }

    @Override
    public long wallMilliseconds() {
        return source.wallMilliseconds();
    }
}

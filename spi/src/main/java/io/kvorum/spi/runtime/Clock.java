package io.kvorum.spi.runtime;

/** Two readings of time, safe for any thread. */
public interface Clock {
    /** A counter of nanoseconds that never goes back; its zero means nothing, only differences do. */
    long nanoseconds();

    /** Milliseconds since 1970; may jump in either direction. */
    long wallMilliseconds();

    /**
     * Whether a test moves this clock. Its jumps are then deliberate, so all of its time counts against leases, even if it looks like a pause
     * of the process. The result never changes. A clock that wraps another one must pass this method on.
     *
     * @since 1.16
     */
    default boolean isControlled() {
        return false;
    }
}

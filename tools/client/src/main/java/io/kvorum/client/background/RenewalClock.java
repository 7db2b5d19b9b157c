package io.kvorum.client.background;

import java.util.concurrent.TimeUnit;

/** The clock by which leases are renewed and expire. This class is the system's clock, and tests override it. Thread-safe. */
public class RenewalClock {
    /** Like {@link System#nanoTime}. */
    public long nanoTime() {
        return System.nanoTime();
    }

    /** Waits on a monitor that the caller holds. May return early, so callers must check their condition again. */
    public void timedWait(Object monitor, long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.timedWait(monitor, nanos);
    }
}

package io.kvorum.tck.client;

import io.kvorum.spi.runtime.Clock;
import java.time.Duration;

/**
 * A clock that is one hour ahead, to detect a transport that reads the system clock instead. While it is paused, a transport's own
 * timeout cannot expire, however slow the machine is. Thread-safe.
 */
final class NodeClock implements Clock {
    private final long created = System.nanoTime();
    private long offset = Duration.ofHours(1).toNanos();
    private boolean paused;

    NodeClock(boolean paused) {
        this.paused = paused;
    }

    /** If the clock is paused, skips this much time and lets it run. */
    synchronized void resumeAfter(Duration skipped) {
        if (paused) {
            paused = false;
            offset += skipped.toNanos() - (System.nanoTime() - created);
        }
    }

    @Override
    public synchronized long nanoseconds() {
        return (paused ? created : System.nanoTime()) + offset;
    }

    @Override
    public long wallMilliseconds() {
        return System.currentTimeMillis();
    }
}

package io.kvorum.transport.grpc.peer.snapshot;

import io.kvorum.spi.runtime.Clock;
import java.util.OptionalLong;

/** Keeps all snapshots of this member together below a rate. Any thread. */
final class SnapshotPace {
    private static final long SECOND = 1_000_000_000L;
    private static final long WAIT_NANOSECONDS_MIN = 10_000_000;

    /** For a source that does not adapt its rate to the load, unless the operator has set a rate. */
    private static final long DEFAULT_BYTES_PER_SECOND = 64 << 20;

    private final Clock clock;
    private final long bytesPerSecond;
    private long free;

    /** @param bytesPerSecond 0 leaves the rate to the source */
    SnapshotPace(Clock clock, long bytesPerSecond) {
        this.clock = clock;
        this.bytesPerSecond = bytesPerSecond;
        this.free = clock.nanoseconds();
    }

    /** Notes that bytes are sent now; returns how many nanoseconds to wait before the next ones. */
    synchronized long sent(int bytes, OptionalLong sourceRate) {
        long rate = bytesPerSecond == 0
                ? sourceRate.orElse(DEFAULT_BYTES_PER_SECOND)
                : Math.min(bytesPerSecond, sourceRate.orElse(bytesPerSecond));
        long now = clock.nanoseconds();
        // What was not used before is gone: a pause is not followed by a burst.
        free = free - now < 0 ? now : free;
        free += bytes * SECOND / Math.max(1, rate);
        // Waiting after every chunk would add the time that reading and sending take, and stay far below a high rate.
        return free - now < WAIT_NANOSECONDS_MIN ? 0 : free - now;
    }
}

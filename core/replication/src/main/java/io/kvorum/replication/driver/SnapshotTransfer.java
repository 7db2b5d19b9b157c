package io.kvorum.replication.driver;

import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotProgress;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.runtime.Clock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.OptionalLong;

/** One follower's use of a shared snapshot: sets the rate, and observes the transport's reads. Any thread. */
final class SnapshotTransfer implements SnapshotSource {
    private final SnapshotSource source;
    private final SnapshotRate rate;
    private final Clock clock;
    private final long begun;
    private volatile long position;
    private volatile boolean unreadable;

    SnapshotTransfer(SnapshotSource source, SnapshotRate rate, Clock clock) {
        this.source = source;
        this.rate = rate;
        this.clock = clock;
        this.begun = clock.nanoseconds();
    }

    SnapshotProgress progress() {
        return new SnapshotProgress(position, meta().bytes(), Duration.ofNanos(clock.nanoseconds() - begun));
    }

    /** Whether a read has failed, for example because the storage has invalidated its snapshot. */
    boolean isUnreadable() {
        return unreadable;
    }

    @Override
    public SnapshotMeta meta() {
        return source.meta();
    }

    @Override
    public boolean isPortable() {
        return source.isPortable();
    }

    @Override
    public int read(long from, ByteBuffer target) {
        try {
            int count = source.read(from, target);
            position = from + count;
            return count;
        } catch (RuntimeException failure) {
            unreadable = true;
            throw failure;
        }
    }

    @Override
    public OptionalLong bytesPerSecond() {
        return OptionalLong.of(rate.bytesPerSecond());
    }

    @Override
    public void close() {
        source.close();
    }
}

package io.kvorum.spi.consensus;

import io.kvorum.spi.Experimental;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/** A snapshot that can be read, from any place, by several readers. Its format is the machine's own. */
public interface SnapshotSource extends AutoCloseable {
    SnapshotMeta meta();

    /**
     * Whether every member can install it. If not, a member that cannot rejects it unharmed, and after any failed transfer that member must
     * be sent a {@link ReplicatedStateMachine#snapshot()} instead. Any thread.
     */
    @Experimental
    default boolean isPortable() {
        return true;
    }

    /**
     * Fills {@code target} from {@code position} on, as far as there are bytes. Any thread; may block for the disk.
     *
     * @return number of bytes; 0 at the end
     * @throws RuntimeException if the snapshot can no longer be read; close it and take a new one
     */
    int read(long position, ByteBuffer target);

    /**
     * The rate that a transport should not exceed at this moment, so that the transfer does not slow down clients. Empty if the source
     * leaves the rate to the transport. Any thread; never blocks.
     */
    default OptionalLong bytesPerSecond() {
        return OptionalLong.empty();
    }

    /** Gives the space back; any thread; may be repeated. */
    @Override
    void close();
}

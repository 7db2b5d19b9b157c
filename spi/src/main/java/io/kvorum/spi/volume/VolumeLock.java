package io.kvorum.spi.volume;

import java.io.Closeable;
import java.io.IOException;

/**
 * A result of {@link Volume#lock} that can be lost to another process. Thread-safe.
 *
 * @since 1.17
 */
public interface VolumeLock extends Closeable {
    /**
     * Checks that no other process has taken the lock. Writes that ended before a successful check are visible to the next holder. It costs
     * one system call, and does nothing once the lock is closed.
     *
     * @throws IOException if the lock was lost, which is permanent
     */
    void requireHeld() throws IOException;
}

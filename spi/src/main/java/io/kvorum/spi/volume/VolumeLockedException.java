package io.kvorum.spi.volume;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A file is already locked.
 *
 * @since 1.10
 */
public final class VolumeLockedException extends IOException {
    private static final long serialVersionUID = 1;

    private final long processId;

    public VolumeLockedException(Path file, long processId) {
        super(file + " is already locked");
        this.processId = processId;
    }

    /** This process if it holds the lock, otherwise the last other process that locked the file exclusively; 0 if unknown. */
    public long processId() {
        return processId;
    }
}

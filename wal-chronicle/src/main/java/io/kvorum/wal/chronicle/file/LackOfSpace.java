package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;

/** Recognizes the exceptions and errors that indicate a full disk. */
public final class LackOfSpace {
    private LackOfSpace() {}

    /** Whether something failed because the disk or a quota is full. */
    public static boolean isBehind(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            // The JVM throws InternalError when mapped memory finds no space on the disk
            if (cause instanceof InternalError
                    || cause instanceof IOException && VolumeFullException.isReportedBy(cause)) {
                return true;
            }
        }
        return false;
    }
}

package io.kvorum.utl.salvage;

import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.wal.WalFailedException;

/** Finds damage in a failure. The server wraps it into what an operator is told of a member that cannot start. */
final class Damage {
    private Damage() {}

    /** What is damaged; throws the failure again if it is about something else. */
    static String in(RuntimeException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StorageException || cause instanceof WalFailedException) {
                return String.valueOf(cause.getMessage());
            }
        }
        throw failure;
    }
}

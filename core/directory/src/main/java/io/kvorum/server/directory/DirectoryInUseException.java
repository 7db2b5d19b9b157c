package io.kvorum.server.directory;

import io.kvorum.spi.ComponentException;

/** Another process holds the directory's lock. A retry may succeed after that process has exited. */
public final class DirectoryInUseException extends ComponentException {
    private static final long serialVersionUID = 1L;

    DirectoryInUseException(String message) {
        super(message);
    }
}

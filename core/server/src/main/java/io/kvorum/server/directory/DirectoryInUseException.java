package io.kvorum.server.directory;

import io.kvorum.spi.ComponentException;

/** Another process uses the directory, and may end. */
public final class DirectoryInUseException extends ComponentException {
    private static final long serialVersionUID = 1L;

    DirectoryInUseException(String message) {
        super(message);
    }
}

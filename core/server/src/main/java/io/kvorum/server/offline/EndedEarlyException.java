package io.kvorum.server.offline;

import io.kvorum.spi.ComponentException;

/** The process was asked to end, by Ctrl-C or SIGTERM, before the work was done. */
public final class EndedEarlyException extends ComponentException {
    private static final long serialVersionUID = 1L;

    public EndedEarlyException(String message) {
        super(message);
    }
}

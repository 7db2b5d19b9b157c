package io.kvorum.raft.core;

import io.kvorum.spi.DataLossException;

/** The member has lost entries that it acknowledged, so it must not take part any more. The message is for the operator. */
public final class RolledBackException extends DataLossException {
    private static final long serialVersionUID = 1L;

    RolledBackException(String message) {
        super(message);
    }
}

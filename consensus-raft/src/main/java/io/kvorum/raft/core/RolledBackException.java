package io.kvorum.raft.core;

/** The member has lost entries that it acknowledged, so it must not take part any more. The message is for the operator. */
public final class RolledBackException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RolledBackException(String message) {
        super(message);
    }
}

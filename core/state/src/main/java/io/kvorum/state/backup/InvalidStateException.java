package io.kvorum.state.backup;

/** A snapshot is whole, but holds what this server cannot keep; the message says what. */
public final class InvalidStateException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidStateException(String message) {
        super(message);
    }
}

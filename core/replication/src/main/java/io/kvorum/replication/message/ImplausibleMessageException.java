package io.kvorum.replication.message;

/** A message that no member in order can have sent. It is dropped, and has changed nothing. */
public final class ImplausibleMessageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ImplausibleMessageException(String reason) {
        super(reason);
    }
}

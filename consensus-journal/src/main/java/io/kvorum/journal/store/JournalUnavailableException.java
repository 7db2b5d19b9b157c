package io.kvorum.journal.store;

/** A call timed out or failed temporarily. It may or may not have taken effect; retrying it is safe. */
public final class JournalUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public JournalUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.kvorum.spi;

/**
 * This member's data is readable but cannot be trusted: a part of it is missing, it is older than what the member acknowledged, or it
 * differs from the majority's. The member must not run under its ID again. With {@code --auto-rejoin}, the server has
 * the member replaced if this exception is among the causes of a failed start or a halt.
 */
public class DataLossException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** @param message what was lost, for the operator */
    public DataLossException(String message) {
        super(message);
    }
}

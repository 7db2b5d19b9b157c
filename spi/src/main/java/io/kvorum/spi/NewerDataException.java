package io.kvorum.spi;

/**
 * Data on disk or from another member contains something that only newer releases understand. A component throws this
 * exception instead of skipping what it cannot read. Nothing is corrupt, so the operator is told to start another
 * release.
 */
public final class NewerDataException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param message what was found and where, such as {@code the log holds a record of type 9} */
    public NewerDataException(String message) {
        super(message + ", which this release does not know");
    }
}

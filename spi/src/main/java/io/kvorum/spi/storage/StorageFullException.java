package io.kvorum.spi.storage;

/**
 * {@link StorageBackend#load Loading} a snapshot found no disk space and was abandoned. Unlike after other I/O failures
 * (STO-9), the storage is unchanged and stays usable. {@code apply}, {@code flush} and {@code install} must wait for
 * space instead: if they fail, the member stops.
 */
public final class StorageFullException extends StorageException {
    private static final long serialVersionUID = 1L;

    public StorageFullException(String message, Throwable cause) {
        super(message, cause);
    }
}

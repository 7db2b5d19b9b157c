package io.kvorum.spi.storage;

import io.kvorum.spi.ComponentFactory;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.config.Config;
import java.util.Optional;

/**
 * Opens backends of one kind. {@code create} recovers what is on disk (STO-2), makes the keyspaces that are missing and
 * keeps those it is not told of. It throws {@link StorageCorruptionException} when what is on disk is damaged.
 */
public interface StorageFactory extends ComponentFactory<StorageBackend, StorageContext> {
    /**
     * Opens the rows that {@code create} would recover, for a program that looks at the data of a member that does not run. Nothing on
     * disk changes: what the program writes is seen by itself alone, and forgotten at {@code close}.
     *
     * <p>Thread and failures are those of {@code create}.
     *
     * @return empty if the backend has no way to do that; the program opens a copy of the directory then
     */
    @Experimental
    default Optional<StorageBackend> view(Config config, StorageContext context) {
        return Optional.empty();
    }

    /**
     * Opens a damaged storage for {@code kvorumutl salvage}, without modifying its files. Thread and failures are those of {@code create}.
     *
     * @return empty if the backend cannot read more than {@link #view} does
     */
    @Experimental
    default Optional<RescuedStorage> rescue(Config config, StorageContext context, RescuedStorage.RowFormats formats) {
        return Optional.empty();
    }
}

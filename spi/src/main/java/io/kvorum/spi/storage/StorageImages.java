package io.kvorum.spi.storage;

import io.kvorum.spi.Experimental;
import java.io.InputStream;
import java.util.function.Function;

/**
 * Copies a storage to another one of the same format in its stored form, for example as compressed files, so that the rows need not be
 * encoded again. An optional capability; see {@link StorageBackend#images}. Any thread. Experimental until a third-party storage uses it.
 */
@Experimental
public interface StorageImages {
    /**
     * Identifies what an image depends on: the plug-in, the version of its encoding, the keyspaces. Storages with equal formats can load each
     * other's images (STO-12). Never blocks.
     */
    String format();

    /**
     * Freezes the state after some batch, no earlier than the last one applied before the call (STO-12). May block for the disk, while the
     * writer continues. If it fails, the member sends rows instead.
     */
    StorageImage open();

    /**
     * Like {@link StorageBackend#load}, with the same threading rules, for the bytes of an image. An unchecked exception from either argument
     * is passed on, and abandons the load.
     *
     * @param image stays open
     * @param reader called once, on this thread, with all rows of the image, which it reads to the end unless they are {@link StoredRows}.
     *     It returns a batch that is installed atomically with them, to replace the rows that belong to the sender alone (STO-13)
     * @throws StorageCorruptionException if the image is damaged or truncated; this storage stays usable (STO-14)
     * @throws StorageFullException if the disk has no space for it
     */
    LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader);
}

package io.kvorum.storage.mapdb.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What the backend asks of a file system; a seam so that tests can lose, refuse and damage. */
public interface StoreFiles {
    /** Makes a directory that only its owner can enter; no error if it is there. */
    void createDirectory(Path directory) throws IOException;

    /** Opens for reading and writing; makes a file that only its owner can read if it is missing. */
    StoreFile open(Path file) throws IOException;

    /** For reading a file that exists from any thread, whatever happens to its name and to what {@link #open} gave. */
    StoreReader reader(Path file) throws IOException;

    boolean exists(Path path) throws IOException;

    /** Names in a directory, sorted. */
    List<String> list(Path directory) throws IOException;

    /** Moves a file or directory; a file at the target is replaced in one step. */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file, or a directory with the files in it; no error if it is missing. */
    void delete(Path path) throws IOException;

    /** Makes the names in a directory durable. */
    void syncDirectory(Path directory) throws IOException;

    /** Free space on the disk of a directory; {@link Long#MAX_VALUE} if it is unknown. */
    default long usableBytes(Path directory) {
        return Long.MAX_VALUE;
    }

    /** The same, but it opens and changes no file once {@code directory} is no longer the one that is at this path now. */
    default StoreFiles pinnedTo(Path directory) {
        return this;
    }
}

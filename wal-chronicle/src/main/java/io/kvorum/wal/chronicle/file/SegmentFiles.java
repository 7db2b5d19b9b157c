package io.kvorum.wal.chronicle.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file system as the log uses it; tests put faults here. */
public interface SegmentFiles {
    /** Makes a directory that only its owner may enter, if it is missing. */
    void createDirectory(Path directory) throws IOException;

    /** Has the file system write over the files in the log's directory in place, where it would not but can. */
    default void preferInPlace(Path log) {}

    /** Names in a directory, sorted. */
    List<String> list(Path directory) throws IOException;

    /** Makes an empty file that only its owner may read. */
    void create(Path file) throws IOException;

    /**
     * Gives a file its space by writing all of it: again what it has in its first {@code used} bytes, zeros behind.
     * Nobody else may write to it meanwhile.
     *
     * @throws NoSpaceException if there is no space for all of it
     */
    void allocate(Path file, long used, long bytes) throws IOException;

    /** Makes or replaces a small file, durable when the call returns. */
    void replace(Path file, byte[] content) throws IOException;

    /** Opens an existing file. */
    SegmentFile open(Path file) throws IOException;

    /** Sees to it that only the owner may read the files of a directory: Chronicle makes them for everybody. */
    void protect(Path segmentDirectory) throws IOException;

    /** Makes the file of a segment in its directory; may throw anything that Chronicle throws. */
    SegmentAppender appender(Path segmentDirectory, long segmentBytes) throws IOException;

    /** Makes the file of a segment that is not preallocated; each append reports at once if there is no space for it. */
    default SegmentAppender growingAppender(Path segmentDirectory) throws IOException {
        Path file = SegmentLayout.file(segmentDirectory);
        create(file);
        return new ChannelAppender(open(file), false);
    }

    /** Deletes what Chronicle keeps of a segment for the processes that use it: nobody does. */
    default void deleteTable(Path segmentDirectory) throws IOException {
        Files.deleteIfExists(segmentDirectory.resolve(SegmentLayout.CHRONICLE_TABLE));
    }

    /** Makes entries of a directory durable. */
    void syncDirectory(Path directory) throws IOException;

    /** Deletes a directory and the files in it, its segment file first; quiet if something is missing. */
    void delete(Path segmentDirectory) throws IOException;

    /** Bytes that may still be allocated. */
    long usableBytes(Path directory) throws IOException;

    /** The same, but it opens and changes no file once {@code directory} is no longer the one that is at this path now. */
    default SegmentFiles pinnedTo(Path directory) {
        return this;
    }
}

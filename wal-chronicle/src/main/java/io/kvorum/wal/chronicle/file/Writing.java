package io.kvorum.wal.chronicle.file;

/**
 * How records are written to a segment. {@link #EACH} is used unless the segment is preallocated and the file system is
 * known to overwrite in place.
 */
public enum Writing {
    /** By Chronicle, into mapped memory. */
    MAPPED,

    /** Through a buffer, so that one system call writes several records that are waiting for a sync. */
    GATHERED,

    /** With one system call per record, so that the writer detects a full disk immediately. */
    EACH
}

package io.kvorum.benchmarks.disk;

import java.util.Locale;

/** The file systems that support a shutdown without a journal flush. */
enum FileSystemType {
    /**
     * By default, ext4 hides a missing fsync: it flushes a file that is renamed over another, and commits its journal
     * every five seconds.
     */
    EXT4("loop,noauto_da_alloc,commit=600,noinit_itable"),
    XFS("loop");

    final String mountOptions;

    FileSystemType(String mountOptions) {
        this.mountOptions = mountOptions;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

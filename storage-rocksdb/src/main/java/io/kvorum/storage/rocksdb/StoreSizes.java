package io.kvorum.storage.rocksdb;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The sizes of a store's files. Call its methods between {@link Store#enter} and {@link Store#leave}. */
final class StoreSizes {
    private final RocksDB database;

    /** The cached result; all files are scanned again only when their total size has changed. */
    private volatile Counted counted = new Counted(0, 0);

    private record Counted(long files, long inUse) {}

    private static final class Content {
        private long bytes;
        private long rows;
        private long deletions;
    }

    StoreSizes(RocksDB database) {
        this.database = database;
    }

    /** Bytes of all SST files, including obsolete ones that cursors still pin. */
    long all() {
        return property("rocksdb.total-sst-files-size");
    }

    /** Bytes of the SST files that belong to the current version of the database. */
    private long live() {
        return property("rocksdb.live-sst-files-size");
    }

    /** Estimated bytes that readers keep: obsolete files, and, while a snapshot is open, the deleted rows in the others. */
    long pinned() {
        return Math.max(0, all() - (property("rocksdb.num-snapshots") > 0 ? inUse() : live()));
    }

    /** Bytes of the memtables; slightly more than zero even if they are empty. */
    long inMemory() {
        return property("rocksdb.cur-size-all-mem-tables");
    }

    /** Estimated bytes of live rows. A deleted row and its tombstone both stay in the files until compaction. */
    long inUse() {
        long files = live();
        Counted last = counted;
        if (last.files != files) {
            last = new Counted(files, count());
            counted = last;
        }
        return last.inUse;
    }

    private long count() {
        Map<String, Content> columns = new HashMap<>();
        for (LiveFileMetaData file : database.getLiveFilesMetaData()) {
            Content content = columns.computeIfAbsent(
                    new String(file.columnFamilyName(), StandardCharsets.US_ASCII), name -> new Content());
            content.bytes += file.size();
            content.deletions += file.numDeletions();
            content.rows += file.numEntries() - file.numDeletions();
        }
        long inUse = 0;
        for (Content content : columns.values()) {
            double liveShare = (double) Math.max(0, content.rows - content.deletions) / Math.max(1, content.rows);
            inUse += (long) (content.bytes * liveShare);
        }
        return inUse;
    }

    private long property(String name) {
        try {
            return database.getAggregatedLongProperty(name);
        } catch (RocksDBException unknown) {
            throw new IllegalStateException(name, unknown);
        }
    }
}

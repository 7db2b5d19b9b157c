package io.kvorum.storage.rocksdb;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The sizes of a store's files. Call its methods between {@link Store#enter} and {@link Store#leave}. */
final class StoreSizes {
    private final RocksDB database;

    /** The cached result; all files are scanned again only when their total size has changed. */
    private volatile Counted counted = new Counted(0, 0);

    /** The last sequence number that may have been written while a snapshot was open, also before a restart. */
    private volatile long snapshotEnd;

    private record Counted(long files, long inUse) {}

    StoreSizes(RocksDB database) {
        this.database = database;
        this.snapshotEnd = database.getLatestSequenceNumber();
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
        return Math.max(0, all() - (hasSnapshots() ? inUse() : live()));
    }

    private boolean hasSnapshots() {
        return property("rocksdb.num-snapshots") > 0;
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

    /** Call before a snapshot is released. */
    void noteSnapshotEnd() {
        snapshotEnd = database.getLatestSequenceNumber();
    }

    private long count() {
        long keptUpTo = hasSnapshots() ? Long.MAX_VALUE : snapshotEnd;
        Map<String, List<LiveFileMetaData>> columns = database.getLiveFilesMetaData().stream()
                .collect(Collectors.groupingBy(file -> new String(file.columnFamilyName(), StandardCharsets.US_ASCII)));
        long inUse = 0;
        for (List<LiveFileMetaData> files : columns.values()) {
            long bytes = 0;
            long rows = 0;
            long deleted = 0;
            for (LiveFileMetaData file : files) {
                bytes += file.size();
                rows += rowsIn(file);
                deleted += rowsDeletedBy(file, files, keptUpTo);
            }
            inUse += (long) ((double) bytes * Math.max(0, rows - deleted) / Math.max(1, rows));
        }
        return inUse;
    }

    /**
     * A row that is deleted before its first flush leaves only a tombstone, which deletes nothing. So tombstones count only up to the
     * number of rows that they can cover: those in older files of the same key range, and in their own file if a snapshot has kept them.
     */
    private static long rowsDeletedBy(LiveFileMetaData file, List<LiveFileMetaData> column, long keptUpTo) {
        long covered = file.largestSeqno() <= keptUpTo ? rowsIn(file) : 0;
        for (int i = 0; i < column.size() && covered < file.numDeletions(); i++) {
            LiveFileMetaData other = column.get(i);
            if (other.smallestSeqno() < file.largestSeqno() && overlap(file, other) && !other.equals(file)) {
                covered += rowsIn(other);
            }
        }
        return Math.min(file.numDeletions(), covered);
    }

    private static long rowsIn(LiveFileMetaData file) {
        return file.numEntries() - file.numDeletions();
    }

    private static boolean overlap(LiveFileMetaData one, LiveFileMetaData other) {
        return Arrays.compareUnsigned(one.smallestKey(), other.largestKey()) <= 0
                && Arrays.compareUnsigned(other.smallestKey(), one.largestKey()) <= 0;
    }

    private long property(String name) {
        try {
            return database.getAggregatedLongProperty(name);
        } catch (RocksDBException unknown) {
            throw new IllegalStateException(name, unknown);
        }
    }
}

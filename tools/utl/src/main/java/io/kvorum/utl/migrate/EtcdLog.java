package io.kvorum.utl.migrate;

import com.google.protobuf.ByteString;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * etcd's write-ahead log as a sequence of Raft entries. Entries are never kept in memory: {@link #scan} finds out which ones a later leader
 * has overwritten, and {@link #read} streams the others.
 *
 * <p>Uncommitted entries are included. In a one-member cluster etcd would commit them at its next start, and in a larger one they may have
 * been acknowledged although this member has not recorded the commit.
 */
final class EtcdLog {
    /** Entry types. */
    static final int COMMAND = 0;

    static final int MEMBERSHIP = 1;

    /** @param type {@link #COMMAND}, {@link #MEMBERSHIP} or one of a later release */
    record Entry(long index, long term, int type, ByteString data) {}

    @FunctionalInterface
    interface EntryVisitor {
        void entry(Entry entry) throws IOException;
    }

    /**
     * The entry at position {@code record} among the log's entry records overwrites the earlier entries from
     * {@code index} on.
     */
    private record Truncation(long record, long index) {}

    private final EtcdDirectoryLock lock;

    /** Ascending by record and by index. */
    private final Deque<Truncation> truncations = new ArrayDeque<>();

    private long clusterId;
    private long memberId;
    private long entryRecords;
    private long contiguousFrom;
    private long lastIndex;
    private long committed;

    private EtcdLog(EtcdDirectoryLock lock) {
        this.lock = lock;
    }

    /** @throws ComponentException if the log is damaged */
    static EtcdLog scan(EtcdDirectoryLock lock) throws IOException {
        EtcdLog log = new EtcdLog(lock);
        new EtcdLogFiles(lock).read((type, data) -> log.note(type, Fields.parse(data)));
        return log;
    }

    private void note(int type, Fields fields) {
        if (type == EtcdLogFiles.METADATA) {
            memberId = fields.number(1);
            clusterId = fields.number(2);
        } else if (type == EtcdLogFiles.HARD_STATE) {
            committed = fields.number(3);
        } else if (type == EtcdLogFiles.ENTRY) {
            noteEntry(entry(fields).index());
        }
    }

    private void noteEntry(long index) {
        if (index <= lastIndex) {
            while (!truncations.isEmpty() && truncations.getLast().index() >= index) {
                truncations.removeLast();
            }
            truncations.add(new Truncation(entryRecords, index));
        }
        if (entryRecords == 0 || index > lastIndex + 1 || index < contiguousFrom) {
            contiguousFrom = index;
        }
        lastIndex = index;
        entryRecords++;
    }

    private static Entry entry(Fields fields) {
        return new Entry(fields.number(3), fields.number(2), (int) fields.number(1), fields.bytes(4));
    }

    /** 0 if there is no log. */
    long clusterId() {
        return clusterId;
    }

    /** 0 if there is no log. */
    long memberId() {
        return memberId;
    }

    /** The highest index that the member had reached, by an entry or by a snapshot from its leader; 0 if there is no log. */
    long end() {
        return Math.max(lastIndex, committed);
    }

    /** Whether every entry after {@code index} and up to {@link #end} is in the log. */
    boolean hasAllAfter(long index) {
        return end() <= index || lastIndex == end() && contiguousFrom <= index + 1;
    }

    /** Streams the entries after an index that were not overwritten, in ascending order. May be repeated. */
    void read(long after, EntryVisitor visitor) throws IOException {
        Deque<Truncation> ahead = new ArrayDeque<>(truncations);
        long[] record = {0};
        new EtcdLogFiles(lock).read((type, data) -> {
            if (type != EtcdLogFiles.ENTRY) {
                return;
            }
            if (!ahead.isEmpty() && ahead.getFirst().record() == record[0]) {
                ahead.removeFirst();
            }
            record[0]++;
            Entry entry = entry(Fields.parse(data));
            if (entry.index() > after
                    && (ahead.isEmpty() || entry.index() < ahead.getFirst().index())) {
                visitor.entry(entry);
            }
        });
    }
}

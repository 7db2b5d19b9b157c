package io.kvorum.replication.driver.log;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.replication.message.MessageChecks;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.EntryReader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Extracts the entries of a log for offline tools. It follows the rules of {@link LogReplay}, but accepts a log with gaps and does not rely
 * on the state machine's applied index. Entries are emitted as soon as they are known to be committed, so that a long log needs little
 * memory.
 */
public final class RecordedEntries implements EntryReader {
    private final Consumer<CommittedEntry> taker;
    private final Deque<LogEntry> uncommitted = new ArrayDeque<>();
    private long lastEmitted;
    private long committed;

    /** @param after only entries with a higher index are emitted */
    public RecordedEntries(long after, Consumer<CommittedEntry> taker) {
        this.lastEmitted = after;
        this.taker = taker;
    }

    @Override
    public void record(long lsn, byte type, ByteBuffer payload) {
        switch (type) {
            case LogRecords.HARD_STATE ->
                commit(LogRecords.decodeHardState(payload).commit());
            case LogRecords.ENTRY -> entry(payload);
            case LogRecords.MARK -> mark(payload.getLong(), payload.getLong());
            case LogRecords.SNAPSHOT -> {
                // This record only announces a snapshot. A later mark records that it was installed.
            }
            default -> throw new NewerDataException("record " + lsn + " of the log has the type " + type);
        }
    }

    private void commit(long index) {
        if (index <= MessageChecks.NUMBER_MAX) {
            committed = Math.max(committed, index);
            emitUpTo(committed);
        }
    }

    private void entry(ByteBuffer payload) {
        long index = payload.duplicate().getLong();
        truncateFrom(index);
        if (index > lastEmitted) {
            uncommitted.add(LogRecords.decodeEntry(payload));
        }
    }

    private void truncateFrom(long from) {
        while (!uncommitted.isEmpty() && uncommitted.getLast().index() >= from) {
            uncommitted.removeLast();
        }
    }

    /** An installed snapshot supersedes the pending entries, unless they contain the snapshot's last entry or all come after it. */
    private void mark(long index, long term) {
        boolean containsLastEntry =
                uncommitted.stream().anyMatch(entry -> entry.index() == index && entry.term() == term);
        if (!containsLastEntry
                && !uncommitted.isEmpty()
                && uncommitted.getFirst().index() <= index) {
            uncommitted.clear();
        }
    }

    private void emitUpTo(long upTo) {
        while (!uncommitted.isEmpty() && uncommitted.getFirst().index() <= upTo) {
            LogEntry entry = uncommitted.removeFirst();
            lastEmitted = entry.index();
            taker.accept(committed(entry));
        }
    }

    @Override
    public void end() {
        emitUpTo(Long.MAX_VALUE);
    }

    @Override
    public long committed() {
        return committed;
    }

    /** Converts an entry to the form that the state machine receives. */
    public static CommittedEntry committed(LogEntry entry) {
        return switch (entry.kind()) {
            case COMMAND -> new CommittedEntry.Command(entry.index(), entry.term(), entry.payload());
            case BLANK -> new CommittedEntry.Blank(entry.index(), entry.term());
            case MEMBERSHIP -> {
                MembershipRecord change = MembershipRecord.decode(entry.payload());
                yield new CommittedEntry.MembershipChanged(
                        entry.index(), entry.term(), change.membership(), change.context());
            }
        };
    }
}

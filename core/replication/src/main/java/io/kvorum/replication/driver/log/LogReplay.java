package io.kvorum.replication.driver.log;

import io.kvorum.replication.codec.SnapshotMetaCodec;
import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.RecoveredState;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.replication.message.MessageChecks;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.DataLossException;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.wal.RecordVisitor;
import io.kvorum.spi.wal.WalCorruptionException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the log at start. A later record for an index overrules the earlier one and everything after it; the last hard
 * state counts. Only the newest committed entries are kept in memory; earlier unapplied ones form the {@link LogBacklog}.
 */
public final class LogReplay implements RecordVisitor {
    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);

    /** More elections than can have failed after the last one of which the log tells. */
    private static final long ELECTIONS_SKIPPED = 1_000_000;

    private static final long KEPT_BYTES_MAX = 4 << 20;

    private final AppliedState applied;
    private final long keptEntriesMax;
    private final LogIndex index = new LogIndex();
    private final Deque<LogEntry> entries = new ArrayDeque<>();
    private long keptBytes;
    /** The state after the last entry of the backlog, which is where the core begins. */
    private AppliedState backlogEnd;

    private HardState hardState = HardState.NONE;
    private long reachableTerm;
    private Optional<SnapshotMeta> announced = Optional.empty();
    private boolean recordSeen;
    private boolean entrySeen;
    private boolean baseKnown = true;

    /** The last mark that stands below all entries so far: a snapshot may have overruled these. */
    private long lowMark = -1;

    private long lowMarkTerm;

    /** @param keptEntriesMax above this number of entries in memory, committed ones are left on disk */
    public LogReplay(AppliedState applied, long keptEntriesMax) {
        this.applied = applied;
        this.keptEntriesMax = keptEntriesMax;
        this.backlogEnd = applied;
    }

    @Override
    public void record(long lsn, byte type, ByteBuffer payload) {
        recordSeen = true;
        switch (type) {
            case LogRecords.HARD_STATE -> hardState(LogRecords.decodeHardState(payload));
            case LogRecords.ENTRY -> entry(lsn, payload);
            case LogRecords.MARK -> mark(payload.getLong(), payload.getLong());
            case LogRecords.SNAPSHOT -> announced = Optional.of(SnapshotMetaCodec.decode(payload));
            default -> throw new NewerDataException("record " + lsn + " of the log has the type " + type);
        }
    }

    private void hardState(HardState state) {
        hardState = state;
        if (state.term() <= MessageChecks.NUMBER_MAX) {
            reachableTerm = Math.max(reachableTerm, state.term());
        }
        while ((keptBytes > KEPT_BYTES_MAX || entries.size() > keptEntriesMax)
                && entries.getFirst().index() <= state.commit()) {
            moveToBacklog(entries.removeFirst());
        }
    }

    private void moveToBacklog(LogEntry entry) {
        keptBytes -= entry.bytes();
        backlogEnd = new AppliedState(
                entry.index(),
                entry.term(),
                entry.kind() == LogEntry.Kind.MEMBERSHIP
                        ? MembershipRecord.decode(entry.payload()).membership()
                        : backlogEnd.membership());
    }

    /** The entries between the machine's state and the {@link #recovered} one. Call it after that method. */
    public LogBacklog backlog(LogFetcher fetcher) {
        return new LogBacklog(fetcher, copyOf(index.terms()), applied.index() + 1, backlogEnd.index());
    }

    private void entry(long lsn, ByteBuffer payload) {
        ByteBuffer source = payload.duplicate();
        long entryIndex = source.getLong();
        long term = source.getLong();
        boolean releasedBefore = !entrySeen && entryIndex > index.lastIndex() + 1;
        // The log may begin amid entries that were overruled; then the first ones are not the lowest.
        boolean overrulesAll = !baseKnown && entryIndex <= index.baseIndex();
        if (releasedBefore || overrulesAll) {
            // A mark that follows says the term of the entry before.
            baseKnown = entryIndex - 1 == lowMark;
            index.reset(entryIndex - 1, baseKnown ? lowMarkTerm : 0);
        }
        entrySeen = true;
        // Nothing is appended while a snapshot is taken over: it was given up, or a mark has said that it is done.
        announced = Optional.empty();
        if (entryIndex > index.lastIndex() + 1 || entryIndex <= index.baseIndex()) {
            throw new WalCorruptionException(
                    "record " + lsn + " of the log is entry " + entryIndex + ", but the entries so far are "
                            + (index.baseIndex() + 1) + " to " + index.lastIndex(),
                    null);
        }
        index.put(entryIndex, term, lsn, payload.remaining() - LogRecords.ENTRY_HEADER_BYTES);
        while (!entries.isEmpty() && entries.getLast().index() >= entryIndex) {
            keptBytes -= entries.removeLast().bytes();
        }
        if (entryIndex > backlogEnd.index()) {
            entries.add(LogRecords.decodeEntry(payload));
            keptBytes += entries.getLast().bytes();
        }
    }

    private void mark(long markIndex, long markTerm) {
        if (markIndex == index.baseIndex()) {
            index.terms().setBaseTerm(markTerm);
            baseKnown = true;
        } else if (markIndex > index.baseIndex()) {
            if (index.terms().termAt(markIndex) == markTerm) {
                index.releaseUpTo(markIndex);
                baseKnown = true;
            } else {
                overruleAll(markIndex, markTerm);
            }
        } else if (!baseKnown) {
            lowMark = markIndex;
            lowMarkTerm = markTerm;
        }
    }

    /** A snapshot stands for all that was written before. */
    private void overruleAll(long snapshotIndex, long snapshotTerm) {
        index.reset(snapshotIndex, snapshotTerm);
        entries.clear();
        keptBytes = 0;
        backlogEnd = applied;
        baseKnown = true;
    }

    /** Whether nothing was written since the machine took a snapshot over that overruled all entries. */
    private boolean endsWithSnapshot() {
        return !baseKnown && lowMark == applied.index() && lowMarkTerm == applied.term();
    }

    /** Whether the log has no entry and never had one. A hard state alone is what a crash left of a first start. */
    public boolean empty() {
        return index.lastIndex() == 0;
    }

    /**
     * A new cluster may begin with a restored state. That counts like a snapshot that was taken over, so that whoever joins
     * later gets it as one.
     */
    public void beginAfterMachine() {
        if (applied.index() > 0) {
            announced = Optional.of(new SnapshotMeta(applied.index(), applied.term(), applied.membership(), 0, 0));
        }
    }

    /** Whether there was nothing to replay. */
    public boolean foundNothing() {
        return !recordSeen;
    }

    public LogIndex index() {
        return index;
    }

    /**
     * The last hard state. A term that no election reaches was told by an intruder, to a release that believed him; it is
     * forgotten. That breaks no promise: nobody can have led it, as the log has no entry of such a term, and the next vote is
     * given in a term that is above all in which this member can have voted.
     */
    public HardState hardState() {
        if (hardState.term() <= MessageChecks.NUMBER_MAX) {
            return hardState;
        }
        long term = Math.max(reachableTerm, index.terms().lastTerm()) + ELECTIONS_SKIPPED;
        return new HardState(term, Optional.empty(), hardState.commit(), hardState.value());
    }

    /**
     * The snapshot that the machine was found to have taken over, where a crash came before the log was told. One that was
     * announced only is of no importance: nothing was promised on its account.
     */
    public Optional<SnapshotMeta> installed() {
        return announced.filter(meta -> meta.index() == applied.index()
                && meta.term() == applied.term()
                && index.terms().termAt(meta.index()) != meta.term());
    }

    /** What the core begins with; fails if machine and log do not fit together. Once, after the replay. */
    public RecoveredState recovered() {
        installed().ifPresent(meta -> mark(meta.index(), meta.term()));
        if (endsWithSnapshot()) {
            overruleAll(lowMark, lowMarkTerm);
        }
        if (!baseKnown
                && hardState.term() > 0
                && applied.index() > index.baseIndex()
                && applied.index() <= index.lastIndex()) {
            // A full log was truncated before its mark could be written. The storage has the missing entries.
            index.releaseUpTo(applied.index());
        } else if (!baseKnown) {
            throw new WalCorruptionException(
                    "the log starts at entry " + (index.baseIndex() + 1)
                            + ", but has no record of what happened to the earlier entries",
                    null);
        }
        if (applied.index() < index.baseIndex() || applied.index() > index.lastIndex()) {
            throw new ComponentException(
                    "the storage has applied up to entry " + applied.index() + ", but the log holds entries "
                            + (index.baseIndex() + 1) + " to " + index.lastIndex()
                            + ": log and data do not belong together, or one of them was lost;"
                            + " replace the member, restore a backup, or recover the data with kvorumutl salvage",
                    new DataLossException("the log does not match the storage"));
        }
        if (index.terms().lastTerm() > MessageChecks.NUMBER_MAX) {
            throw new ComponentException(
                    "the last log entry has term " + index.terms().lastTerm()
                            + ", which elections cannot reach: a non-member sent messages to the peer port of an"
                            + " earlier release, and no term is left for electing a leader. If the other members"
                            + " have a leader, remove this member, delete its data directory and add it again;"
                            + " otherwise restart from an earlier copy of the data directory");
        }
        if (hardState().term() != hardState.term()) {
            LOG.warn(
                    "the log says that this member has seen term {}, which elections cannot reach: a"
                            + " non-member sent messages to the peer port of an earlier release."
                            + " Continuing in term {}",
                    hardState.term(),
                    hardState().term());
        }
        long term = index.terms().termAt(applied.index());
        if (term != applied.term()) {
            throw new ComponentException(
                    "the storage last applied entry " + applied.index() + " of term " + applied.term()
                            + ", but in the log that entry has term " + term
                            + ": log and data do not belong together;"
                            + " replace the member, restore a backup, or recover the data with kvorumutl salvage",
                    new DataLossException("the log does not match the storage"));
        }
        if (hardState.commit() > index.lastIndex()) {
            throw new WalCorruptionException(
                    "entry " + hardState.commit() + " was committed, but the log ends at " + index.lastIndex(), null);
        }
        // The founding members are committed from the beginning, whatever a crash has left of the first batch.
        long commit =
                index.baseIndex() == 0 && index.lastIndex() > 0 ? Math.max(hardState.commit(), 1) : hardState.commit();
        HardState known = hardState();
        // Not so where a restored state was written by nobody's log.
        boolean heardOfState = known.term() >= applied.term();
        return new RecoveredState(
                new HardState(
                        Math.max(known.term(), applied.term()),
                        heardOfState ? known.vote() : Optional.empty(),
                        commit,
                        known.value()),
                copyOf(index.terms()),
                List.copyOf(entries),
                backlogEnd.index(),
                backlogEnd.membership());
    }

    /** The core has its own view of the terms: it changes at other times than the log's. */
    private static TermRuns copyOf(TermRuns source) {
        TermRuns copy = new TermRuns(source.baseIndex(), source.baseTerm());
        for (long i = source.baseIndex() + 1; i <= source.lastIndex(); i++) {
            copy.append(i, source.termAt(i));
        }
        return copy;
    }
}

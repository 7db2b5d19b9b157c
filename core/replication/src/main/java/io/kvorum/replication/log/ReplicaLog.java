package io.kvorum.replication.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The log as the core sees it: terms of all entries, the entries themselves as far as they are in memory.
 *
 * <p>Always {@code base <= handed <= commit <= last} and {@code stored <= last}, where {@code handed} is what was given out
 * for applying. It exceeds {@code stored} only as far as {@link #setLeadMax} allows. Only entries that are both handed and stored
 * may leave memory.
 */
public final class ReplicaLog {
    /**
     * Entries that no follower is known to need, kept for the first messages of a new leader. With much more, every entry would survive into
     * the heap's old generation.
     */
    private static final long SPARE_BYTES_MAX = 1 << 20;

    private final TermRuns terms;
    private final EntryWindow window;
    private final StorePipeline pipeline;
    /** Indexes of membership entries that are not committed yet, ascending. */
    private final ArrayDeque<Long> openMemberships = new ArrayDeque<>();

    private long commit;
    private long handed;
    private long nextToStore;
    private long pendingBytes;
    private long leadBytesMax;
    private long cacheHits;

    /** Size of the entries that are handed out, but not stored. */
    private long leadBytes;

    public ReplicaLog(RecoveredState recovered) {
        terms = recovered.termRuns();
        handed = recovered.appliedIndex();
        long first = recovered.entries().isEmpty()
                ? terms.lastIndex() + 1
                : recovered.entries().get(0).index();
        if (handed < terms.baseIndex() || handed > terms.lastIndex() || first != handed + 1) {
            throw new IllegalStateException("the state machine has applied up to " + handed + ", the log holds "
                    + (terms.baseIndex() + 1) + " to " + terms.lastIndex()
                    + ", and the entries in memory start at " + first);
        }
        window = new EntryWindow(first);
        for (LogEntry entry : recovered.entries()) {
            keep(entry);
        }
        commit = Math.max(handed, recovered.hardState().commit());
        if (commit > terms.lastIndex()) {
            throw new IllegalStateException(
                    "index " + commit + " was committed, but the log ends at " + terms.lastIndex());
        }
        nextToStore = terms.lastIndex() + 1;
        pipeline = new StorePipeline(terms.lastIndex(), recovered.hardState());
    }

    public StorePipeline pipeline() {
        return pipeline;
    }

    public long lastIndex() {
        return terms.lastIndex();
    }

    public long lastTerm() {
        return terms.lastTerm();
    }

    public long commit() {
        return commit;
    }

    public long stored() {
        return pipeline.storedIndex();
    }

    public long handed() {
        return handed;
    }

    /** Size of entries that are not handed out yet. */
    public long pendingBytes() {
        return pendingBytes;
    }

    public long termAt(long index) {
        return terms.termAt(index);
    }

    public long lastIndexWithTermAtMost(long index, long term) {
        return terms.lastIndexWithTermAtMost(index, term);
    }

    public boolean hasOpenMembership() {
        return !openMemberships.isEmpty();
    }

    /** Entries of memberships that are not committed yet. */
    public List<LogEntry> openMemberships() {
        return openMemberships.stream().map(window::get).toList();
    }

    /** Whether a log that ends with this entry holds everything that may be committed, as far as this member knows. */
    public boolean isUpToDate(long otherLastIndex, long otherLastTerm) {
        return otherLastTerm > lastTerm() || otherLastTerm == lastTerm() && otherLastIndex >= lastIndex();
    }

    public void append(LogEntry entry) {
        terms.append(entry.index(), entry.term());
        keep(entry);
    }

    private void keep(LogEntry entry) {
        window.append(entry);
        pendingBytes += entry.bytes();
        if (entry.kind() == LogEntry.Kind.MEMBERSHIP) {
            openMemberships.addLast(entry.index());
        }
    }

    /**
     * Appends what a leader sent after an entry that both logs have. Entries that are here already stay: a late message
     * must not drop newer ones.
     */
    public void merge(List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            if (entry.index() <= terms.baseIndex() || termAt(entry.index()) == entry.term()) {
                continue;
            }
            if (entry.index() <= lastIndex()) {
                truncateFrom(entry.index());
            }
            append(entry);
        }
    }

    private void truncateFrom(long index) {
        if (index <= commit) {
            throw new IllegalStateException(
                    "a leader overwrites entry " + index + ", but all entries up to " + commit + " are committed");
        }
        for (long dropped = Math.max(index, window.first()); dropped < window.next(); dropped++) {
            pendingBytes -= window.get(dropped).bytes();
        }
        terms.truncateFrom(index);
        window.truncateFrom(index);
        pipeline.truncateFrom(index);
        nextToStore = Math.min(nextToStore, index);
        while (!openMemberships.isEmpty() && openMemberships.peekLast() >= index) {
            openMemberships.removeLast();
        }
    }

    /** A snapshot stands for everything up to {@code index}, in the machine too; whatever was here is overruled. */
    public void reset(long index, long term) {
        if (index <= commit) {
            throw new IllegalStateException("a snapshot up to " + index + " is older than the commit index " + commit);
        }
        terms.reset(index, term);
        window.reset(index + 1);
        pipeline.resetTo(index);
        openMemberships.clear();
        commit = index;
        handed = index;
        nextToStore = index + 1;
        pendingBytes = 0;
        leadBytes = 0;
    }

    public void commitTo(long index) {
        if (index < commit || index > lastIndex()) {
            throw new IllegalStateException("cannot commit " + index + ": the commit index is " + commit
                    + ", and the log ends at " + lastIndex());
        }
        commit = index;
    }

    /** Takes the next membership entry that is committed by now; null when there is none. */
    public LogEntry pollCommittedMembership() {
        if (openMemberships.isEmpty() || openMemberships.peekFirst() > commit) {
            return null;
        }
        return window.get(openMemberships.removeFirst());
    }

    public boolean hasUnstored() {
        return nextToStore <= lastIndex();
    }

    /** Entries that were never given out for storing; they count as given out from now on. */
    public List<LogEntry> takeUnstored() {
        List<LogEntry> entries = window.slice(nextToStore, lastIndex(), Long.MAX_VALUE, Integer.MAX_VALUE);
        nextToStore = lastIndex() + 1;
        return entries;
    }

    /** Every batch up to this sequence is durable. */
    public void onStored(long sequence) {
        long before = stored();
        pipeline.stored(sequence);
        for (long index = before + 1; index <= settled(); index++) {
            leadBytes -= window.get(index).bytes();
        }
    }

    /** Committed entries are handed out before they are stored, until they add up to this size; 0 turns that off. */
    public void setLeadMax(long bytes) {
        leadBytesMax = bytes;
    }

    public boolean hasCommitted(long below) {
        return isDeliverable(handed + 1, below);
    }

    /** A membership change waits for the log, because applying it has effects outside the storage. */
    private boolean isDeliverable(long index, long below) {
        return index <= commit
                && index < below
                && (index <= stored()
                        || leadBytes < leadBytesMax && window.get(index).kind() != LogEntry.Kind.MEMBERSHIP);
    }

    /** Entries below a limit that may be applied and were not handed out yet. Only the last one may exceed the size. */
    public List<LogEntry> takeCommitted(int entriesMax, long bytesMax, long below) {
        long pendingBefore = pendingBytes;
        List<LogEntry> entries = new ArrayList<>((int) Math.min(entriesMax, commit - handed));
        while (entries.size() < entriesMax
                && pendingBefore - pendingBytes < bytesMax
                && isDeliverable(handed + 1, below)) {
            LogEntry entry = window.get(++handed);
            pendingBytes -= entry.bytes();
            leadBytes += handed > stored() ? entry.bytes() : 0;
            entries.add(entry);
        }
        return entries;
    }

    /** The last entry that is both handed out and stored. It never decreases. */
    public long settled() {
        return Math.min(handed, stored());
    }

    /**
     * Drops settled entries from memory. Those from {@code neededFrom} on may take {@code cacheBytesMax}, and older ones at most
     * {@link #SPARE_BYTES_MAX}.
     */
    public void evict(long cacheBytesMax, long neededFrom) {
        long spareBytesMax = Math.min(cacheBytesMax, SPARE_BYTES_MAX);
        while (window.first() <= settled()
                && window.bytes() - pendingBytes > (window.first() < neededFrom ? spareBytesMax : cacheBytesMax)) {
            window.evictFirst();
        }
    }

    /** The same, for a caller that does not know which entries the followers need. */
    public void evict(long cacheBytesMax) {
        evict(cacheBytesMax, 0);
    }

    public boolean inMemory(long index) {
        return index >= window.first() && index < window.next();
    }

    public List<LogEntry> slice(long from, long to, long bytesMax) {
        List<LogEntry> entries = window.slice(from, to, bytesMax, Integer.MAX_VALUE);
        cacheHits += entries.size();
        return entries;
    }

    /** The number of entries that {@link #slice} has returned. */
    public long cacheHits() {
        return cacheHits;
    }

    /** The durable log gave up everything up to {@code index}. */
    public void releaseUpTo(long index) {
        if (index > handed) {
            throw new IllegalStateException(
                    "cannot release up to " + index + ": entries were delivered only up to " + handed);
        }
        terms.releaseUpTo(index);
    }
}

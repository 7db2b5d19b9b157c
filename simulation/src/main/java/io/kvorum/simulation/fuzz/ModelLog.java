package io.kvorum.simulation.fuzz;

import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.LogFetch;
import io.kvorum.replication.log.RecoveredState;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.outcome.Ready;
import io.kvorum.replication.outcome.SnapshotNote;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a member's write-ahead log holds durably. It writes and recovers in the order of the driver's {@code LogWriter} and {@code LogReplay}. */
final class ModelLog {
    private final List<LogEntry> entries = new ArrayList<>();
    private HardState hardState = HardState.NONE;
    private long baseIndex;
    private long baseTerm;
    private Optional<SnapshotMeta> announced = Optional.empty();

    long lastIndex() {
        return baseIndex + entries.size();
    }

    /**
     * Writes the first records of a batch.
     *
     * @return how many of {@code recordsMax} are left
     */
    int write(Ready batch, int recordsMax) {
        HardState next = batch.hardState().orElseThrow();
        SnapshotNote note = batch.note().orElse(null);
        int left = recordsMax;
        if (left-- <= 0) {
            return 0;
        }
        hardState = batch.entries().isEmpty()
                ? next
                : committedBefore(next, batch.entries().get(0));
        if (note instanceof SnapshotNote.Installed) {
            beginAfter(note.meta());
            announced = Optional.empty();
        }
        for (LogEntry entry : batch.entries()) {
            if (left-- <= 0) {
                return 0;
            }
            if (entry.kind() == LogEntry.Kind.MEMBERSHIP) {
                hardState = committedBefore(next, entry);
            }
            entries.subList(position(entry.index()), entries.size()).clear();
            entries.add(entry);
            announced = Optional.empty();
        }
        if (left-- <= 0) {
            return 0;
        }
        hardState = next;
        if (note instanceof SnapshotNote.Announced) {
            announced = Optional.of(note.meta());
        }
        return left;
    }

    private static HardState committedBefore(HardState state, LogEntry entry) {
        return state.withCommit(Math.min(state.commit(), entry.index() - 1));
    }

    /** Drops the entries up to an index, and returns whether there were any. */
    boolean release(long index) {
        if (index <= baseIndex || index > lastIndex() || announced.isPresent()) {
            return false;
        }
        baseTerm = entries.get(position(index)).term();
        entries.subList(0, position(index) + 1).clear();
        baseIndex = index;
        return true;
    }

    List<LogEntry> read(LogFetch fetch) {
        List<LogEntry> found = new ArrayList<>();
        long bytes = 0;
        for (long index = fetch.from();
                index > baseIndex && index <= Math.min(fetch.to(), lastIndex()) && bytes < fetch.bytesMax();
                index++) {
            found.add(entries.get(position(index)));
            bytes += entries.get(position(index)).bytes();
        }
        return found;
    }

    /** Before {@link #recover}: the snapshot that the state machine has installed, if a crash kept the log from recording that. */
    Optional<SnapshotMeta> recoverSnapshot(long applied) {
        Optional<SnapshotMeta> installed = announced.filter(meta -> meta.index() == applied);
        installed.ifPresent(this::beginAfter);
        return installed;
    }

    RecoveredState recover(long applied, Membership membership) {
        TermRuns terms = new TermRuns(baseIndex, baseTerm);
        entries.forEach(entry -> terms.append(entry.index(), entry.term()));
        // The first entry lists the founders, and is committed from the start.
        long commit = Math.max(hardState.commit(), Math.min(1, lastIndex()));
        return new RecoveredState(
                hardState.withCommit(commit),
                terms,
                List.copyOf(entries.subList(position(applied + 1), entries.size())),
                applied,
                membership);
    }

    private void beginAfter(SnapshotMeta snapshot) {
        entries.clear();
        baseIndex = snapshot.index();
        baseTerm = snapshot.term();
    }

    private int position(long index) {
        return (int) (index - baseIndex - 1);
    }

    /** Such as {@code entries 4-6 (terms 2, 2, 3)}; not for an empty list. */
    static String describe(List<LogEntry> entries) {
        long first = entries.get(0).index();
        return entries.size() == 1
                ? "entry " + first + " (term " + entries.get(0).term() + ")"
                : "entries " + first + "-" + (first + entries.size() - 1) + " (terms "
                        + entries.stream().map(entry -> "" + entry.term()).collect(Collectors.joining(", ")) + ")";
    }

    @Override
    public String toString() {
        return "term " + hardState.term()
                + hardState.vote().map(vote -> ", vote for " + vote).orElse("")
                + ", log up to entry " + lastIndex();
    }
}

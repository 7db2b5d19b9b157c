package io.kvorum.utl.salvage;

import io.kvorum.server.offline.StoppedMember;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.EntryReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Which entries the log still has.
 *
 * @param runs of entries that follow one another, ascending
 * @param damage the first damage, with file and position; empty if the log is whole
 */
record LogEvidence(List<Run> runs, String damage) {
    /** Entries from the first to the last one, both included. */
    record Run(long from, long to) {}

    /** Reads the whole log. */
    static LogEvidence of(StoppedMember member) {
        String damage = "";
        try {
            member.readLog((lsn, type, payload) -> {});
        } catch (RuntimeException failure) {
            damage = Damage.in(failure);
        }
        List<Run> runs = new ArrayList<>();
        read(member, 0, !damage.isEmpty(), entry -> {
            long index = entry.index();
            Run last = runs.isEmpty() ? null : runs.get(runs.size() - 1);
            if (last != null && last.to() == index - 1) {
                runs.set(runs.size() - 1, new Run(last.from(), index));
            } else {
                runs.add(new Run(index, index));
            }
        });
        return new LogEvidence(List.copyOf(runs), damage);
    }

    /** Hands over the entries behind an index again; none where the log's algorithm says nothing of them. */
    void read(StoppedMember member, long after, Consumer<CommittedEntry> entries) {
        read(member, after, !damage.isEmpty(), entries);
    }

    private static void read(StoppedMember member, long after, boolean isDamaged, Consumer<CommittedEntry> entries) {
        EntryReader reader = member.consensus().entryReader(after, entries).orElse(null);
        if (reader == null) {
            return;
        }
        if (isDamaged) {
            member.rescueLog(reader);
        } else {
            member.readLog(reader);
        }
        reader.end();
    }

    /** How far a state comes that has applied an entry: to the last one that follows without a gap. */
    long reach(long applied) {
        for (Run run : runs) {
            if (run.from() <= applied + 1 && run.to() > applied) {
                return run.to();
            }
        }
        return applied;
    }

    /** The last entry; 0 if there is none. */
    long last() {
        return runs.isEmpty() ? 0 : runs.get(runs.size() - 1).to();
    }
}

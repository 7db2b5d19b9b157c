package io.kvorum.simulation;

import io.kvorum.simulation.history.TrueChange;
import io.kvorum.simulation.invariant.Recorder;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.SnapshotReason;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The destination of a simulated exporter. It compares what arrives, and what is stored at the end, with what the cluster committed. */
final class ExportCheck {
    private record Skip(Optional<ExportPosition> after, ExportPosition end) {}

    private final Recorder truth;
    private final Coverage coverage;
    private final List<String> violations = new ArrayList<>();
    private final List<ExportedEntry> stored = new ArrayList<>();
    private final List<Skip> skips = new ArrayList<>();
    private boolean diverged;

    ExportCheck(Recorder truth, Coverage coverage) {
        this.truth = truth;
        this.coverage = coverage;
    }

    void count(String event) {
        coverage.count(event);
    }

    /** An entry arrives in a session that has reached {@code previous}. */
    void arrived(long previous, ExportedEntry entry) {
        if (entry.position().index() != previous + 1) {
            violations.add("order: entry " + entry.position().index() + " follows entry " + previous);
        }
        if (!isCommitted(entry)) {
            violations.add("entry " + entry.raw() + " was not committed");
        }
    }

    void arrived(long previous, ExportSnapshot snapshot) {
        count("snapshots: " + snapshot.reason());
        long index = snapshot.position().index();
        long reported = snapshot.previous().map(ExportPosition::index).orElse(0L);
        if (snapshot.reason() == SnapshotReason.REQUESTED) {
            if (index != previous) {
                violations.add("unreported gap: a snapshot at entry " + index + " follows entry " + previous);
            }
            return;
        }
        if (snapshot.reason() == SnapshotReason.GAP && (index <= reported || (previous > 0 && previous != reported))) {
            violations.add("wrong gap: from " + reported + " to " + index + ", after entry " + previous);
        }
        diverged |= snapshot.reason() == SnapshotReason.DIVERGED;
        skips.add(new Skip(
                snapshot.previous().filter(after -> snapshot.reason() == SnapshotReason.GAP), snapshot.position()));
    }

    void store(List<ExportedEntry> entries) {
        stored.addAll(entries);
    }

    private boolean isCommitted(ExportedEntry entry) {
        return truth.committed().entryAt(entry.position().index()).equals(Optional.of(entry.raw()));
    }

    /** Judges at the end. After a lost majority, some of what is stored belongs to the lost history. */
    List<String> judge(boolean lostMajority) {
        if (diverged && !lostMajority) {
            violations.add("a diverged history was reported, but no entry was ever lost");
        }
        BitSet present = new BitSet();
        Map<Long, ExportedEntry> entries = new TreeMap<>();
        stored.stream()
                .filter(this::isCommitted)
                .forEach(entry -> entries.put(entry.position().index(), entry));
        entries.keySet().forEach(index -> present.set(index.intValue()));
        for (Skip skip : skips) {
            long after = skip.after()
                    .filter(position -> !lostMajority || entries.containsKey(position.index()))
                    .map(ExportPosition::index)
                    .orElse(0L);
            present.set((int) after + 1, (int) skip.end().index() + 1);
        }
        if (present.nextClearBit(1) <= truth.committed().lastIndex()) {
            violations.add(
                    "completeness: entry " + present.nextClearBit(1) + " is neither stored nor in a reported gap");
        }
        judgeChanges(entries);
        return violations;
    }

    private void judgeChanges(Map<Long, ExportedEntry> entries) {
        Map<Long, List<TrueChange>> byRevision =
                truth.states().changes().stream().collect(Collectors.groupingBy(TrueChange::revision));
        entries.forEach((index, entry) -> {
            ExportedEntry before = entries.get(index - 1);
            long revision = entry.position().revision();
            List<TrueChange> changes = entry.changes().stream()
                    .map(change -> new TrueChange(
                            change.revision(),
                            change.key().toUtf8(),
                            change.isDeletion() ? null : change.value().toUtf8()))
                    .toList();
            boolean changed = before == null
                    ? !changes.isEmpty()
                    : revision > before.position().revision();
            if (!changes.equals(changed ? byRevision.get(revision) : List.of())) {
                violations.add("entry " + index + " has the wrong changes: " + changes);
            }
        });
    }
}

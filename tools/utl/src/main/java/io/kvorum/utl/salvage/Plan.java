package io.kvorum.utl.salvage;

import io.kvorum.spi.ComponentException;
import io.kvorum.utl.salvage.StorageEvidence.Applied;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a new member's data begin with, and which entries of the log follow.
 *
 * @param base where the rows come from
 * @param snapshot for {@link Base#SNAPSHOT}; else one from which missing rows can be taken, if there is any
 * @param from the last entry that these rows have
 * @param to the last entry that follows without a gap
 */
record Plan(Base base, Optional<FoundSnapshot> snapshot, long from, long to) {
    /** Where rows come from. */
    enum Base {
        /** The storage, all of it or what can be read. */
        STORAGE,
        /** A snapshot. */
        SNAPSHOT,
        /** Nowhere: the log has all entries from the first one on. */
        LOG
    }

    /**
     * Chooses what leads furthest. A storage with missing rows comes last, unless whole rows lead to an older state.
     *
     * @throws ComponentException if nothing is left
     */
    static Plan of(StorageEvidence storage, LogEvidence log, List<FoundSnapshot> snapshots) {
        Optional<FoundSnapshot> snapshot = snapshots.stream()
                .max(Comparator.<FoundSnapshot>comparingLong(one -> log.reach(one.index()))
                        .thenComparingLong(FoundSnapshot::index));
        Applied applied = storage.applied();
        long rowsUpTo = applied == null ? 0 : applied.index();
        long fromRows = applied == null ? 0 : log.reach(rowsUpTo);
        if (storage.isWhole() && applied != null) {
            return new Plan(Base.STORAGE, snapshot, rowsUpTo, fromRows);
        }
        long fromSnapshot = snapshot.map(one -> log.reach(one.index())).orElse(0L);
        long fromNothing = log.reach(0);
        if (fromNothing > 0 && fromNothing >= Math.max(fromSnapshot, fromRows)) {
            return new Plan(Base.LOG, snapshot, 0, fromNothing);
        }
        if (snapshot.isPresent() && fromSnapshot >= fromRows && (applied != null || storage.count() == 0)) {
            return new Plan(Base.SNAPSHOT, snapshot, snapshot.get().index(), fromSnapshot);
        }
        if (storage.count() == 0) {
            throw new ComponentException(
                    "no data can be recovered: "
                            + (storage.damage().isEmpty() ? "the storage is empty" : storage.damage())
                            + ", and the log does not begin with the first entry. If you have a snapshot, pass it with --snapshot");
        }
        // Without its index nobody knows which entries it lacks.
        return applied != null
                ? new Plan(Base.STORAGE, snapshot, rowsUpTo, fromRows)
                : new Plan(Base.STORAGE, snapshot, log.last(), log.last());
    }
}

package io.kvorum.utl.salvage;

import io.kvorum.cli.help.Versions;
import io.kvorum.server.offline.MemberFiles.FirstState;
import io.kvorum.server.offline.MemberFiles.KeptMember;
import io.kvorum.server.offline.StoppedMember;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowVisitor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.OfflineStorage;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.backup.RestoredState;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.mvcc.RevisionBump;
import io.kvorum.state.mvcc.row.SpilledRows;
import io.kvorum.state.schema.AppliedRow;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.utl.member.BatchedReplay;
import io.kvorum.utl.member.NewHistory;
import io.kvorum.utl.member.NoRows;
import java.util.List;
import java.util.Optional;

/** Builds the new member's state from a plan: first the rows, then the subsequent log entries. */
final class RescuedState implements FirstState {
    private static final List<Keyspace> USERS = List.of(EngineRows.USERS, EngineRows.V2_USERS);

    private final StoppedMember member;
    private final StorageEvidence storage;
    private final LogEvidence log;
    private final Plan plan;
    private final Optional<KeptMember> kept;
    private final boolean withUsers;
    private final RevisionBump revisionBump;
    private long revision;
    private long filled;
    private long filledFromCopies;
    private List<Loss> unverifiedKeys = List.of();
    private boolean leftUsersOut;

    /**
     * @param kept empty for a new cluster
     * @param revisionBump for clients that have seen the lost revisions
     */
    RescuedState(
            StoppedMember member,
            StorageEvidence storage,
            LogEvidence log,
            Plan plan,
            Optional<KeptMember> kept,
            boolean withUsers,
            RevisionBump revisionBump) {
        this.member = member;
        this.storage = storage;
        this.log = log;
        this.plan = plan;
        this.kept = kept;
        this.withUsers = withUsers;
        this.revisionBump = revisionBump;
    }

    @Override
    public Optional<KeptMember> kept() {
        return kept;
    }

    @Override
    public SortedRows rows(Membership founders) {
        return switch (plan.base()) {
            case STORAGE -> new RescuedRows(rowsOfStorage(), EngineRows.keyspaces(), hole -> {});
            case SNAPSHOT -> rowsOf(plan.snapshot().orElseThrow(), founders);
            case LOG -> new NoRows();
        };
    }

    private StorageSnapshot rowsOfStorage() {
        StorageSnapshot rows = storage.rows();
        if (rows == null) {
            throw new IllegalStateException("a storage that cannot be opened was chosen");
        }
        return rows;
    }

    private static SortedRows rowsOf(FoundSnapshot snapshot, Membership founders) {
        return new RestoredState(snapshot.image(), founders, RevisionBump.NONE, Versions.ETCD).rows();
    }

    @Override
    public void complete(OfflineStorage target, Membership founders) {
        StorageBackend marked = ReplicatedState.marked(target, List.of());
        HoleFiller filler = new HoleFiller(storage, marked, compacted(marked));
        if (plan.base() == Plan.Base.STORAGE && storage.lacks(EngineRows.KEYS)) {
            plan.snapshot()
                    .ifPresent(snapshot ->
                            filled = filler.fill(visitor -> visitHistory(rowsOf(snapshot, founders), visitor)));
            filledFromCopies = filler.fill(storage::visitCopies);
        }
        marked.apply(repairs(marked, filler.newestRevision()));
        ReplicatedState state = target.openState();
        applyLog(state);
        unverifiedKeys = filler.unverifiedKeys(state);
        WriteBatch members = new WriteBatch();
        revision = NewHistory.begin(state, founders, revisionBump, members);
        if (!withUsers) {
            // After the replay, because the log may add users too.
            USERS.forEach(users -> leftUsersOut |= deleteAll(state.storage(), users, KeyRange.ALL, members));
        }
        state.storage().apply(members);
    }

    private static void visitHistory(SortedRows rows, RowVisitor visitor) {
        while (rows.next() && rows.keyspace().equals(EngineRows.KEYS)) {
            visitor.row(rows.key(), rows.value());
        }
    }

    private WriteBatch repairs(StorageBackend target, long newestFilled) {
        WriteBatch batch = new WriteBatch();
        if (plan.base() == Plan.Base.SNAPSHOT) {
            FoundSnapshot snapshot = plan.snapshot().orElseThrow();
            new AppliedRow(snapshot.index(), Math.max(1, snapshot.term()), 0).write(batch);
        } else if (plan.base() == Plan.Base.STORAGE && storage.applied() == null) {
            new AppliedRow(Math.max(1, plan.from()), 1, 0).write(batch);
        }
        // Mark a history with holes as compacted, so that clients can neither read nor watch it.
        long readableFrom =
                plan.base() == Plan.Base.STORAGE ? Math.max(storage.firstRevisionAfterHoles(), newestFilled) : 0;
        // The log's entries must create the revisions of an unfinished deletion again, with the same numbers.
        readableFrom = Math.min(readableFrom, SpilledRows.firstUnfinishedRevision(target) - 1);
        if (readableFrom > compacted(target)) {
            MvccStore.writeCompaction(batch, readableFrom, -1);
        }
        // With only some of the users and roles, the replay would deny requests that were originally permitted.
        if (!withUsers && plan.base() == Plan.Base.STORAGE) {
            USERS.stream()
                    .filter(storage::lacks)
                    .forEach(users -> leftUsersOut |= deleteAll(target, users, KeyRange.ALL, batch));
        }
        if (kept.isEmpty()) {
            NewHistory.forgetRemovedMembers(target, batch);
        }
        return batch;
    }

    private static long compacted(StorageBackend target) {
        Bytes revision = target.get(EngineRows.FACTS, EngineRows.COMPACTION);
        return revision == null ? 0 : revision.toByteBuffer().getLong();
    }

    private static boolean deleteAll(StorageBackend target, Keyspace keyspace, KeyRange range, WriteBatch batch) {
        try (RowCursor rows = target.scan(keyspace, range, false, Integer.MAX_VALUE)) {
            boolean isAny = false;
            while (rows.next()) {
                batch.delete(keyspace, rows.key());
                isAny = true;
            }
            return isAny;
        }
    }

    private void applyLog(ReplicatedState state) {
        if (plan.to() <= plan.from()) {
            return;
        }
        BatchedReplay replay = new BatchedReplay(state);
        log.read(member, plan.from(), entry -> {
            if (entry.index() <= plan.to()) {
                replay.accept(entry);
            }
        });
        replay.flush();
    }

    /** The newest revision. Valid after the member has been created. */
    long revision() {
        return revision;
    }

    /** Whether any users or roles were dropped on request. Valid after the member has been created. */
    boolean leftUsersOut() {
        return leftUsersOut;
    }

    /** The keys that may be outdated or deleted. Valid after the member has been created. */
    List<Loss> unverifiedKeys() {
        return unverifiedKeys;
    }

    /** The number of lost rows that were filled in from the storage's own copies. Valid after the member has been created. */
    long filledFromCopies() {
        return filledFromCopies;
    }

    /** The number of lost rows that were filled in from a snapshot. Valid after the member has been created. */
    long filled() {
        return filled;
    }
}

package io.kvorum.utl.migrate;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.server.offline.SnapshotFile;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.volume.Volume;
import io.kvorum.state.Applied;
import io.kvorum.state.OfflineStorage;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.backup.RestoredState;
import io.kvorum.state.etcdfile.EtcdImage;
import io.kvorum.state.mvcc.RevisionBump;
import io.kvorum.state.part.Outcome;
import io.kvorum.utl.member.BatchedReplay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.Set;

/** The data directory of a stopped etcd. It is only read. */
final class EtcdSource implements AutoCloseable {
    /** Kvorum leaves one line of text in place of etcd's database. */
    private static final int DATABASE_BYTES_MIN = 1024;

    private static final Set<ErrorCode> DENIALS =
            Set.of(ErrorCode.PERMISSION_DENIED, ErrorCode.USER_EMPTY, ErrorCode.AUTH_OLD_REVISION);

    private final Path database;
    private final FileTime databaseModified;
    private final SnapshotFile file;
    private final EtcdImage image;
    private final EtcdLog log;
    private final long applied;
    private final EtcdCommands commands;
    private EtcdMembers members = new EtcdMembers();
    private long oldKeys;
    private long replayed;
    private long denied;

    /** Whether etcd has written to a data directory. */
    static boolean isIn(Path directory, Path log) throws IOException {
        return !EtcdLogFiles.list(log).isEmpty()
                || isFile(database(directory)) && Files.size(database(directory)) >= DATABASE_BYTES_MIN;
    }

    private static boolean isFile(Path path) {
        return Volume.local().exists(path) && !Volume.local().isDirectory(path);
    }

    static Path database(Path directory) {
        return snapshots(directory).resolve("db");
    }

    private static Path snapshots(Path directory) {
        return directory.resolve("member").resolve("snap");
    }

    /** @param lock must be held until this is closed */
    EtcdSource(Path directory, EtcdDirectoryLock lock) throws IOException {
        database = database(directory);
        if (!isFile(database)) {
            throw new ComponentException(database + " does not exist, so this is not a data directory of etcd 3");
        }
        databaseModified = Files.getLastModifiedTime(database);
        file = SnapshotFile.open(database);
        try {
            image = new EtcdImage(file);
            applied = row("meta", "consistent_index")
                    .filter(value -> value.length() == Long.BYTES)
                    .map(value -> value.toByteBuffer().getLong())
                    .orElse(0L);
            commands = new EtcdCommands(
                    row("cluster", "clusterVersion").map(Bytes::toUtf8).orElse(""));
            log = EtcdLog.scan(lock);
            if (!log.hasAllAfter(applied)) {
                throw new ComponentException("etcd's database ends at entry " + applied + ", and its log lacks entries"
                        + " between that one and entry " + log.end() + ". If etcd was killed while it received a"
                        + " snapshot from another member, start it once, stop it, and retry");
            }
            readMembersAndOldKeys(RaftSnapshot.newest(snapshots(directory), Math.max(applied, log.end())));
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    private Optional<Bytes> row(String bucket, String key) {
        try (RowCursor rows = image.rows(bucket)) {
            while (rows.next()) {
                if (rows.key().equals(Bytes.utf8(key))) {
                    return Optional.of(rows.value());
                }
            }
        }
        return Optional.empty();
    }

    /** Before 3.6 the v2 store is authoritative for the members, so it is used if the log has all entries after the snapshot. */
    private void readMembersAndOldKeys(RaftSnapshot snapshot) throws IOException {
        if (!snapshot.v2Store().isEmpty()) {
            oldKeys = members.readOldStore(snapshot.v2Store());
        }
        boolean fromDatabase = members.isEmpty() || isLogBehind() || !log.hasAllAfter(snapshot.index());
        if (fromDatabase) {
            members = new EtcdMembers();
            members.readDatabase(image);
        }
        long membersAt = fromDatabase ? applied : snapshot.index();
        log.read(Math.min(applied, snapshot.index()), entry -> {
            if (entry.type() == EtcdLog.MEMBERSHIP) {
                if (entry.index() > membersAt) {
                    members.change(entry);
                }
            } else if (entry.type() != EtcdLog.COMMAND) {
                throw new IOException("entry " + entry.index() + " of etcd's log has the unknown type " + entry.type());
            } else if (entry.index() > snapshot.index() && EtcdCommands.changesOldKeys(entry)) {
                oldKeys++;
            }
        });
    }

    /** Whether the log ends before the database, which means that it is missing, truncated or an outdated copy. */
    boolean isLogBehind() {
        return log.memberId() == 0 || log.end() < applied;
    }

    /** The cluster's id; 0 if there is no log. */
    long clusterId() {
        return log.clusterId();
    }

    /** The member; empty if there is no log. */
    Optional<MemberId> memberId() {
        return log.memberId() == 0 ? Optional.empty() : Optional.of(new MemberId(log.memberId()));
    }

    Membership members() {
        return members.membership();
    }

    /** Upper bound of the number of v2 keys, which are not migrated: each write since the last snapshot counts as a key. */
    long oldKeys() {
        return oldKeys;
    }

    /** Requests that {@link #replayLog} has replayed. */
    long replayed() {
        return replayed;
    }

    /** How many of those failed a permission check. */
    long denied() {
        return denied;
    }

    /**
     * The rows of the database.
     *
     * @param serverVersion {@code major.minor.patch} of the API
     */
    SortedRows rows(Membership founders, String serverVersion) {
        return new RestoredState(image, founders, RevisionBump.NONE, serverVersion).rows();
    }

    /** Replays the requests that the database lacks into a storage that holds {@link #rows}, and returns the resulting state. */
    ReplicatedState replayLog(OfflineStorage storage) throws IOException {
        requireUnmodified();
        ReplicatedState state = storage.openState();
        long base = state.applied().index();
        long term = state.applied().term();
        BatchedReplay replay = new BatchedReplay(state, this::countDenied);
        log.read(applied, entry -> {
            if (entry.type() == EtcdLog.COMMAND) {
                commands.of(entry)
                        .ifPresent(
                                command -> replay.accept(new CommittedEntry.Command(base + ++replayed, term, command)));
            }
        });
        replay.flush();
        return state;
    }

    /** The lock does not cover the database: a starting etcd commits to it before it finds the log locked. */
    private void requireUnmodified() throws IOException {
        if (!Files.getLastModifiedTime(database).equals(databaseModified)) {
            throw new ComponentException(
                    database + " was modified during the migration; keep etcd from starting, and retry");
        }
    }

    private void countDenied(Applied batch) {
        for (Applied.Result<?> result : batch.results()) {
            if (result.outcome() instanceof Outcome.Refused<?> refused
                    && DENIALS.stream().anyMatch(refused.reason()::is)) {
                denied++;
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

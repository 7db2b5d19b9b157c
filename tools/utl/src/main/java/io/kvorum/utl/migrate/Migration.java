package io.kvorum.utl.migrate;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.cli.help.Versions;
import io.kvorum.server.offline.MemberFiles;
import io.kvorum.server.offline.MemberFiles.FirstState;
import io.kvorum.server.offline.MemberFiles.KeptMember;
import io.kvorum.server.offline.MemberIdentity;
import io.kvorum.server.offline.Place;
import io.kvorum.server.offline.StoppedMember;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.state.OfflineStorage;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.era.EraRows;
import io.kvorum.state.era.Gap;
import io.kvorum.state.mvcc.RevisionBump;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.utl.member.AllRows;
import io.kvorum.utl.member.BumpFlag;
import io.kvorum.utl.member.FileFailure;
import io.kvorum.utl.member.NewHistory;
import io.kvorum.utl.member.SoleMember;
import io.kvorum.utl.member.UnreadableLog;
import io.kvorum.utl.source.Source;
import io.kvorum.utl.source.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Migrates a stopped member's data into a new directory of another format. The source directory is only read.
 *
 * @param files opens and creates Kvorum's data directories
 * @param place the location of the source data
 * @param withoutLog whether to proceed if the write-ahead log is missing or ends before the database
 * @param revisionBump added to the newest revision; if empty, revisions are skipped, but for etcd only if writes may have been lost
 */
public record Migration(MemberFiles files, Place place, boolean withoutLog, OptionalLong revisionBump) {
    private static final String LOG_BEHIND =
            "the write-ahead log is missing or outdated; writes that only the log had are lost";

    /** A migration that requires the log. */
    public Migration(MemberFiles files, Place place) {
        this(files, place, false, OptionalLong.empty());
    }

    /**
     * The result of a migration.
     *
     * @param fromLog the number of requests that were in the log but not yet in the database
     * @param warnings reasons why acknowledged writes may be missing
     * @param oldKeys an upper bound of the number of v2 keys that were not migrated
     */
    public record Result(
            MemberId memberId, long clusterId, long revision, long fromLog, List<String> warnings, long oldKeys) {}

    /** Whether the data are etcd's. */
    public boolean isFromEtcd() throws IOException {
        return !Volume.local().exists(place.directory().resolve("member").resolve("kvorum.identity"))
                && EtcdSource.isIn(place.directory(), logDirectory());
    }

    private Path logDirectory() {
        Path log = place.log();
        return log != null ? log : place.directory().resolve("member").resolve("wal");
    }

    /**
     * Migrates from etcd to Kvorum. Blocks.
     *
     * @param settings of the new member: {@code --data-dir}, and any that describe a new cluster
     * @param isNewCluster whether the settings describe a new cluster, so that the member gets a new identity
     */
    public Result fromEtcd(List<String> settings, boolean isNewCluster) throws IOException {
        requireLog(EtcdLogFiles.list(logDirectory()).isEmpty());
        try (EtcdDirectoryLock lock = EtcdDirectoryLock.acquire(place.directory(), logDirectory(), place.patience());
                EtcdSource source = new EtcdSource(place.directory(), lock)) {
            requireLog(source.isLogBehind());
            Optional<KeptMember> kept = isNewCluster
                    ? Optional.empty()
                    : SoleMember.of(source.clusterId(), source.memberId(), source.members());
            long[] revision = new long[1];
            MemberIdentity made = files.found(settings, new FirstState() {
                @Override
                public SortedRows rows(Membership founders) {
                    return source.rows(founders, Versions.ETCD);
                }

                @Override
                public void complete(OfflineStorage storage, Membership founders) {
                    try {
                        ReplicatedState state = source.replayLog(storage);
                        bump(state, BumpFlag.orElse(revisionBump, gap(source)));
                        revision[0] = state.keys().currentRevision();
                    } catch (IOException failure) {
                        throw FileFailure.of(logDirectory(), failure);
                    }
                }

                @Override
                public Optional<KeptMember> kept() {
                    return kept;
                }
            });
            return new Result(
                    made.memberId(),
                    made.clusterId(),
                    revision[0],
                    source.replayed(),
                    warnings(source),
                    source.oldKeys());
        }
    }

    /** Migrates Kvorum's data to another storage plug-in, which the settings name. Blocks. */
    public Result toAnotherStorage(List<String> settings, boolean isNewCluster) {
        try (Source source = Sources.openWithUncommitted(files, place)) {
            ReplicatedState state = source.state();
            StoppedMember member = memberOf(source);
            if (state.cluster().membership().members().size() > 1
                    && settings.stream().noneMatch(setting -> setting.startsWith("--initial-cluster"))) {
                throw new ComponentException(
                        "this member is one of several, and its copy would serve as a separate cluster."
                                + " To change its plug-ins, replace the member. To create a new cluster, pass --initial-cluster or --initial-cluster-token");
            }
            requireLog(source, member);
            // The source may be an old copy, or an earlier result of this command may have served since.
            bump(state, BumpFlag.orElse(revisionBump, gap(source, member) == Gap.ALL ? Gap.ALL : Gap.LATER));
            MemberIdentity identity = member.identity();
            Optional<KeptMember> kept = isNewCluster
                    ? Optional.empty()
                    : SoleMember.of(
                            identity.clusterId(),
                            Optional.of(identity.memberId()),
                            state.cluster().membership());
            try (StorageSnapshot rows = member.storage().snapshot()) {
                MemberIdentity made = files.found(member.settingsOfCopy(settings), new FirstState() {
                    @Override
                    public SortedRows rows(Membership founders) {
                        return new AllRows(rows, EngineRows.keyspaces());
                    }

                    @Override
                    public void complete(OfflineStorage storage, Membership founders) {
                        ReplicatedState copied = storage.openState();
                        WriteBatch members = new WriteBatch();
                        copied.cluster().applyMembership(founders, members);
                        copied.storage().apply(members);
                    }

                    @Override
                    public Optional<KeptMember> kept() {
                        return kept;
                    }
                });
                return new Result(
                        made.memberId(), made.clusterId(), state.keys().currentRevision(), 0, warnings(source), 0);
            }
        }
    }

    /**
     * Migrates from Kvorum to a single-member etcd cluster. Blocks.
     *
     * @param target the directory to create; must be missing or empty
     * @param name of the member; empty to keep its name
     * @param peerUrls of the member; empty to keep its URLs
     */
    public Result toEtcd(Path target, String name, List<String> peerUrls) throws IOException {
        try (Source source = Sources.openWithUncommitted(files, place);
                NewDirectory made = new NewDirectory(Volume.local(), target)) {
            ReplicatedState state = source.state();
            StoppedMember member = memberOf(source);
            if (!member.decoratorFlags().isEmpty()) {
                throw new ComponentException("the data was written with " + String.join(" ", member.decoratorFlags())
                        + ", and etcd would store it without decorators. If that is intended, first migrate it to a"
                        + " directory without them, with --storage-decorators= --wal-decorators= --bump-revision=0");
            }
            requireLog(source, member);
            bump(state, BumpFlag.orElse(revisionBump, gap(source, member)).offline());
            MemberIdentity identity = member.identity();
            KeptMember kept = SoleMember.of(
                            identity.clusterId(),
                            Optional.of(identity.memberId()),
                            state.cluster().membership())
                    .orElseThrow(() -> new ComponentException(
                            "member " + identity.memberId() + " was removed from its cluster; migrate another one"));
            Member.Builder self = state.cluster().view().find(kept.memberId()).orElseThrow().toBuilder()
                    .setIsLearner(false);
            if (!name.isEmpty() || self.getName().isEmpty()) {
                self.setName(name.isEmpty() ? "default" : name);
            }
            if (!peerUrls.isEmpty()) {
                self.clearPeerURLs().addAllPeerURLs(peerUrls);
            }
            try {
                new EtcdTarget(made.path(), List.of(self.build())).write(state, kept.clusterId(), kept.memberId());
                made.finish();
            } catch (IOException failure) {
                throw FileFailure.of(target, failure);
            }
            long oldKeys = countOldKeys(member.storage());
            return new Result(
                    kept.memberId(), kept.clusterId(), state.keys().currentRevision(), 0, warnings(source), oldKeys);
        }
    }

    private static List<String> warnings(EtcdSource source) {
        if (source.isLogBehind()) {
            return List.of(LOG_BEHIND);
        }
        return source.denied() == 0
                ? List.of()
                : List.of(source.denied() + " replayed requests were denied by the permission checks of etcd 3.7;"
                        + " earlier releases allow some of them, such as nested transactions");
    }

    private static List<String> warnings(Source source) {
        return source.isLogBehind() ? List.of(LOG_BEHIND) : List.of();
    }

    /**
     * Call it after the replay. Of a member with other voters, only the database is known to hold nothing but committed writes. Even a
     * complete source needs a gap, because an earlier result of this command may have served since.
     */
    private static Gap gap(EtcdSource source) {
        return SoleMember.mayLag(source.memberId(), source.members()) && source.replayed() > 0 ? Gap.ALL : Gap.LATER;
    }

    private static Gap gap(Source source, StoppedMember member) {
        ReplicatedState state = source.state();
        if (SoleMember.mayLag(
                Optional.of(member.identity().memberId()), state.cluster().membership())) {
            return Gap.ALL;
        }
        return source.isLogBehind() ? Gap.LATER : EraRows.pendingGap(state.storage());
    }

    private static void bump(ReplicatedState state, RevisionBump bump) {
        if (bump.amount() != 0) {
            state.keys().skipTo(NewHistory.bumped(state, bump.amount()));
            state.keysV2().bumpIndex(bump.amount());
            state.apply(List.of());
        }
        WriteBatch mark = new WriteBatch();
        bump.markPending(mark);
        state.storage().apply(mark);
    }

    private void requireLog(Source source, StoppedMember member) {
        if (UnreadableLog.mayHaveWrites(member) && !withoutLog) {
            throw new ComponentException(UnreadableLog.describe(member) + "; " + UnreadableLog.REMEDY
                    + ". If that is impossible, --without-log migrates the storage alone");
        }
        requireLog(source.isLogBehind());
    }

    private void requireLog(boolean isMissing) {
        if (isMissing && !withoutLog) {
            throw new ComponentException("the write-ahead log in " + logDirectory() + " is missing or ends before the"
                    + " database, so recent writes would be lost. If the member ran with --wal-dir, pass the same"
                    + " --wal-dir. If the log is lost, --without-log migrates the database alone");
        }
    }

    private static StoppedMember memberOf(Source source) {
        StoppedMember member = source.member();
        if (member == null) {
            throw new ComponentException(
                    "this is a snapshot file, not a data directory; use 'kvorumutl snapshot restore'");
        }
        return member;
    }

    private static long countOldKeys(StorageBackend storage) {
        long count = 0;
        try (StorageSnapshot rows = storage.snapshot()) {
            AllRows all = new AllRows(rows, List.of(EngineRows.V2_KEYS, EngineRows.V2_USERS));
            while (all.next()) {
                // etcd stores v2 users and roles as keys.
                count += all.keyspace().equals(EngineRows.V2_USERS) || all.key().get(0) == EngineRows.V2_NODE ? 1 : 0;
            }
        }
        return count;
    }
}

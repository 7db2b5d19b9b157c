package io.kvorum.utl.archive;

import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.archive.catalogue.Positions;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.RestoreReceipt;
import io.kvorum.archive.recovery.Replay;
import io.kvorum.archive.recovery.Target;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.StreamTarget;
import io.kvorum.host.ImageVolumes;
import io.kvorum.server.offline.MemberFiles;
import io.kvorum.server.offline.MemberIdentity;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeOutputStream;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.era.Gap;
import io.kvorum.state.mvcc.RevisionBump;
import io.kvorum.utl.command.RestoreDestination;
import io.kvorum.utl.command.Work;
import io.kvorum.utl.member.BumpFlag;
import io.kvorum.utl.member.NewHistory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** {@code archive restore}. If the replay fails or is interrupted, no output remains. */
final class ArchiveRestore {
    private static final String SNAPSHOT_FILE = "snapshot-file";
    private static final List<String> PLUGIN_FLAGS = List.of("storage", "wal");

    private final OpenArchive archive;
    private final CommandLine line;
    private final Invocation invocation;
    private final List<String> report = new ArrayList<>();

    private ArchiveRestore(OpenArchive archive) {
        this.archive = archive;
        this.line = archive.line();
        this.invocation = archive.invocation();
    }

    static void run(OpenArchive archive) throws IOException {
        ArchiveRestore restore = new ArchiveRestore(archive);
        boolean toFile = archive.line().isGiven(SNAPSHOT_FILE);
        boolean streams = toFile && StreamTarget.is(archive.line().text(SNAPSHOT_FILE), archive.invocation());
        if (toFile) {
            restore.toSnapshotFile(streams);
        } else {
            restore.toDirectory();
        }
        archive.catalogue()
                .lastRecoverable()
                .ifPresent(owner -> restore.report.add(
                        "to replace the cluster that wrote this archive, start the members with --archive-accept="
                                + owner.timeline().id()));
        restore.report.forEach(
                (streams ? archive.invocation().error() : archive.invocation().out())::line);
    }

    private void toDirectory() throws IOException {
        RestoreDestination destination = RestoreDestination.of(line, invocation);
        MemberFiles files = Work.memberFiles(line, invocation);
        if (archive.keyset().isPresent() && !line.isGiven("storage-decorators") && !files.selectsDecorators()) {
            throw new ComponentException(
                    "the archive is encrypted with a keyset, but the new directory would not be encrypted;"
                            + " add the member's --encryption-keyset, or --storage-decorators= for an unencrypted member");
        }
        long members = Arrays.stream(line.text("initial-cluster").split(","))
                .map(member -> member.replaceFirst("=.*", ""))
                .distinct()
                .count();
        RestorePoint point = RestorePoint.of(archive, members > 1);
        List<String> settings = new ArrayList<>(destination.settings());
        PLUGIN_FLAGS.stream().filter(line::isGiven).forEach(flag -> settings.add("--" + flag + "=" + line.text(flag)));
        MemberIdentity member = files.found(settings, new ReplayedState((state, founders) -> {
            RevisionBump bump = replay(point, state);
            WriteBatch batch = new WriteBatch();
            NewHistory.forgetRemovedMembers(state.storage(), batch);
            NewHistory.begin(state, founders, bump, batch);
            state.storage().apply(batch);
        }));
        Path receipt = RestoreReceipt.fileIn(invocation.file(destination.directory()));
        Volumes.replace(
                Volume.local(), receipt, RestoreReceipt.encode(point.timeline().timeline(), archive.location()));
        report.add("created " + destination.directory() + " for member " + member.memberId() + " of cluster "
                + Long.toHexString(member.clusterId()));
    }

    private void toSnapshotFile(boolean streams) throws IOException {
        Stream.concat(
                        PLUGIN_FLAGS.stream(),
                        Arrays.stream(RestoreDestination.flags()).map(Flag::name))
                .filter(line::isGiven)
                .findFirst()
                .ifPresent(flag -> {
                    throw Failure.badArguments("--" + flag + " applies to a data directory, not to --" + SNAPSHOT_FILE);
                });
        if (streams) {
            RestorePoint point = RestorePoint.of(archive, false);
            try (OutputStream out = StreamTarget.open(line.text(SNAPSHOT_FILE), invocation)) {
                Workspace.run(archive, state -> {
                    RevisionBump bump = replay(point, state);
                    SnapshotExport.write(state, bump.amount(), out, invocation);
                });
            }
            return;
        }
        Path file = invocation.file(line.text(SNAPSHOT_FILE)).toAbsolutePath();
        if (Volume.local().exists(file)) {
            throw new ComponentException(file + " already exists; choose a new file");
        }
        RestorePoint point = RestorePoint.of(archive, false);
        Path parent = Objects.requireNonNull(file.getParent());
        try (Workspace workspace = Workspace.in(parent, archive)) {
            workspace.run(state -> {
                RevisionBump bump = replay(point, state);
                try (VolumeOutputStream out = VolumeOutputStream.create(Volume.local(), workspace.output())) {
                    SnapshotExport.write(state, bump.amount(), out, invocation);
                    out.sync();
                }
            });
            Files.move(workspace.output(), file); // Unlike a rename, it never replaces a file.
            Volume.local().syncDirectory(parent);
        }
        ImageVolumes.warnIfFileIsTemporary(file, warning -> invocation.error().line("Warning: " + warning));
        report.add("created " + line.text(SNAPSHOT_FILE));
    }

    /** Returns the bump that the caller must apply. */
    private RevisionBump replay(RestorePoint point, ReplicatedState state) throws IOException {
        Inventory timeline = point.timeline();
        try (ReplayProgress progress = new ReplayProgress(invocation)) {
            Replay replay = new Replay(archive.archive(), timeline, state, progress);
            report.add("restored " + Positions.describe(replay.restore(point.target())) + " from timeline "
                    + timeline.timeline().id());
        }
        clearSpaceAlarms(state);
        if (point.target().equals(Target.LATEST)
                || (point.target().unit() == Target.Unit.MILLISECONDS
                        && point.target().limit() > timeline.endMilliseconds())) {
            report.add("the timeline ends at " + Instant.ofEpochMilli(timeline.endMilliseconds())
                    + "; the cluster was idle or down after that, or its later changes were not archived");
        }
        RevisionBump bump = bumpFrom(state.keys().currentRevision());
        if (bump.amount() != 0) {
            reportBump(NewHistory.bumped(state, bump.amount()));
        }
        return bump;
    }

    /** A file may be meant for etcd, which begins no era, so its revision must pass those of earlier recoveries too. */
    private RevisionBump bumpFrom(long revision) {
        if (!line.isGiven(SNAPSHOT_FILE) || BumpFlag.given(line).isPresent()) {
            return BumpFlag.orElse(BumpFlag.given(line), Gap.LATER);
        }
        long step = RevisionBump.DEFAULT;
        long lead = Math.max(0, highestRevision() - revision);
        return RevisionBump.exactly((Math.round((double) lead / step) + 1) * step);
    }

    private long highestRevision() {
        return archive.catalogue().timelines().stream()
                .flatMap(Inventory::positions)
                .mapToLong(ExportPosition::revision)
                .max()
                .orElseThrow();
    }

    /** The alarm was about an old member's quota. A new member raises its own if it has to. */
    private void clearSpaceAlarms(ReplicatedState state) {
        WriteBatch batch = new WriteBatch();
        for (AlarmMember alarm : state.cluster().view().alarms()) {
            if (alarm.getAlarm() == AlarmType.NOSPACE) {
                AlarmRequest disarm = AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.getMemberID())
                        .setAlarm(AlarmType.NOSPACE)
                        .build();
                state.cluster().applyAlarm(disarm, batch);
                report.add("cleared the NOSPACE alarm of member " + Long.toHexString(alarm.getMemberID()));
            }
        }
        state.storage().apply(batch);
    }

    private void reportBump(long revision) {
        report.add("the revision is now " + revision + ", and earlier revisions are marked as compacted");
        long highest = highestRevision();
        if (highest >= revision) {
            report.add("warning: the archive already has revision " + highest
                    + "; if it is from an earlier restore and clients have seen it, restore all members again with a"
                    + " larger --bump-revision");
        }
    }
}

package io.kvorum.utl.command;

import io.kvorum.cli.Action;
import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Progress;
import io.kvorum.server.offline.MemberFiles;
import io.kvorum.server.offline.MemberIdentity;
import io.kvorum.server.offline.Place;
import io.kvorum.server.offline.StoppedMember;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.OfflineStorage;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.mvcc.RevisionBump;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.utl.member.AllRows;
import io.kvorum.utl.member.DataPaths;
import io.kvorum.utl.member.NewHistory;
import io.kvorum.utl.member.NewMember;
import java.nio.file.Path;
import java.time.Instant;

/** {@code promote}: creates a new cluster's member from the data of a stopped standby. */
public final class Promote implements Action {
    /** The command. */
    public static Command command() {
        return new Command("promote", "<directory>", "Turns a stopped standby into a one-member cluster")
                .describe("""
                        Copies the data of a stopped standby into the data directory of a new cluster's first member. The standby's
                        directory is not modified. Make sure that the old cluster stays down.
                          kvorumutl promote standby.etcd --output=promoted.etcd --index=5120
                        Either --index, which proves that the standby has all writes, or --force is required. The new cluster
                        skips revisions, so that none is used twice. Clients resume their v3 watches, unless they have seen
                        a write that the standby lacks.""")
                .with(NewMember.flags())
                .with(
                        Flag.number(
                                "index",
                                "for a planned switch: the highest index that the old members logged when they stopped"),
                        Flag.number("revision", "with --index: a revision that the standby must have"),
                        Flag.bool("force", "promote although the standby may lack the old cluster's last writes"))
                .runs(new Work(new Promote()))
                .ours();
    }

    @Override
    public void run(CommandLine line, Invocation invocation) {
        Failure.require(line.words().size() == 1, "promote expects one argument <directory>");
        boolean forced = line.isOn("force");
        Failure.require(
                forced ? !line.isGiven("index") && !line.isGiven("revision") : line.isGiven("index"),
                "specify either --index with the highest index in the old members' log lines 'stopping the exporters', or --force"
                        + " if that is unknown; --revision alone would miss changes of users, roles, leases and v2 keys");
        Failure.require(forced || line.number("index") > 0, "--index must be positive");
        NewMember made = NewMember.of(line, invocation);
        Path directory = DataPaths.of(invocation, line.words().get(0));
        MemberFiles files = Work.memberFiles(line, invocation);
        try (StoppedMember standby =
                files.open(new Place(directory, null, Work.patience(line)), MemberFiles.Access.READ)) {
            ReplicatedState state = stateOf(standby, directory);
            long revision = state.keys().currentRevision();
            if (!forced) {
                requireReached("revision", revision, line.number("revision"));
                requireIndex(state.applied().index(), line.number("index"));
            }
            MemberIdentity member;
            try (StorageSnapshot rows = standby.storage().snapshot();
                    Progress progress = new Progress(invocation)) {
                SortedRows all = Restore.withProgress(
                        new AllRows(rows, EngineRows.keyspaces()), rows.approximateBytes(), progress);
                member = files.found(standby.settingsOfCopy(made.settings()), new PromotedState(all));
            }
            invocation
                    .out()
                    .line("the standby was at revision " + revision + ", last written at "
                            + Instant.ofEpochMilli(state.wallMilliseconds()))
                    .line("created " + made.directory() + " for member " + member.memberId() + " of cluster "
                            + Long.toHexString(member.clusterId()) + " at revision " + revision);
        }
    }

    private static void requireIndex(long index, long expected) {
        requireReached("index", index, expected);
        if (index > expected) {
            throw new ComponentException(
                    "the standby is at index " + index + ", not " + expected
                            + ", so that is not where its cluster stopped; pass the highest index that an old member has logged");
        }
    }

    private static void requireReached(String what, long actual, long expected) {
        if (actual < expected) {
            throw new ComponentException("the standby is at " + what + " " + actual + ", not " + expected
                    + "; start it again and wait until it has caught up, or use --force to give up the missing writes");
        }
    }

    private static ReplicatedState stateOf(StoppedMember standby, Path directory) {
        if (!standby.identity().consensus().equals("standby")) {
            throw new ComponentException(directory + " is not the data directory of a standby; to continue with one"
                    + " member of a cluster, start it with --force-new-cluster");
        }
        ReplicatedState state = ReplicatedState.open(standby.storage());
        if (state.applied().index() == 0) {
            throw new ComponentException(
                    "the standby in " + directory + " has no data yet; start it and wait until it is ready");
        }
        return state;
    }

    /** The standby's rows with the new members. */
    private record PromotedState(SortedRows all) implements MemberFiles.FirstState {
        @Override
        public SortedRows rows(Membership founders) {
            return all;
        }

        @Override
        public void complete(OfflineStorage storage, Membership founders) {
            WriteBatch batch = new WriteBatch();
            NewHistory.forgetRemovedMembers(storage, batch);
            NewHistory.forgetAlarms(storage, batch);
            NewHistory.begin(storage.openState(), founders, RevisionBump.ERA, batch);
            storage.apply(batch);
        }
    }
}

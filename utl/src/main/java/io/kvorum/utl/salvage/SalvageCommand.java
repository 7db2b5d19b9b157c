package io.kvorum.utl.salvage;

import com.google.gson.JsonObject;
import io.kvorum.ctl.cli.Command;
import io.kvorum.ctl.cli.CommandLine;
import io.kvorum.ctl.cli.Failure;
import io.kvorum.ctl.cli.Flag;
import io.kvorum.ctl.cli.Flag.Kind;
import io.kvorum.ctl.cli.Invocation;
import io.kvorum.utl.command.Work;
import io.kvorum.utl.member.FileFailure;
import io.kvorum.utl.member.MemberFiles;
import io.kvorum.utl.member.NewMember;
import io.kvorum.utl.member.Place;
import io.kvorum.utl.salvage.Salvage.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** {@code salvage}: a new member out of a damaged directory. */
public final class SalvageCommand {
    private static final int LINES = 50;

    private SalvageCommand() {}

    /** The command. */
    public static Command command() {
        return new Command("salvage", "<directory>", "Rescues what can be read of a damaged data directory")
                .ours()
                .describe("""
                        Makes a new data directory from what can be read of a damaged one, and lists what is lost. The damaged
                        one stays as it is. Snapshots in it that end in .db help, and those that --snapshot names.

                          kvorumutl salvage default.etcd --output=rescued.etcd

                        With --write-out=json each loss is a line of JSON.""")
                .with(NewMember.flags())
                .with(
                        Flag.string("wal-dir", "where the damaged member has its log, if not in its data directory"),
                        new Flag("snapshot", '\0', Kind.STRINGS, "", "snapshots of the same cluster", false),
                        Flag.bool(
                                "without-users", "begin without users and roles, so that everybody may do everything"),
                        new Flag(
                                "bump-revision",
                                '\0',
                                Kind.UINT,
                                "0",
                                "raise the revision by this number, for clients that have seen revisions which are lost",
                                false))
                .runs(new Work(SalvageCommand::run));
    }

    private static void run(CommandLine line, Invocation invocation) {
        Failure.require(line.words().size() == 1, "salvage expects one argument <directory>");
        NewMember made = NewMember.of(line, invocation);
        Path directory = invocation.file(line.words().get(0));
        Path log = line.text("wal-dir").isEmpty() ? null : invocation.file(line.text("wal-dir"));
        List<Path> snapshots = line.isGiven("snapshot")
                ? line.list("snapshot").stream().map(invocation::file).toList()
                : List.of();
        Salvage salvage = new Salvage(
                MemberFiles.ofServer(),
                new Place(directory, log, Work.patience(line)),
                snapshots,
                line.isOn("without-users"),
                Long.parseUnsignedLong(line.text("bump-revision")));
        try {
            Result result = salvage.run(made.settings(), made.isNewCluster());
            if (line.text(Work.FORMAT.name()).equals("json")) {
                printJson(result, made.directory(), invocation);
            } else {
                print(result, made.directory(), invocation);
            }
        } catch (IOException failure) {
            throw FileFailure.of(directory, failure);
        }
    }

    private static void print(Result result, Path directory, Invocation invocation) {
        invocation
                .out()
                .line("made " + directory + " for member " + result.member().memberId() + " of cluster "
                        + Long.toHexString(result.member().clusterId()) + " at revision " + result.revision()
                        + ", from "
                        + result.source());
        if (result.losses().isEmpty()) {
            invocation.out().line("no data loss detected");
            return;
        }
        invocation.out().line("lost:");
        result.losses().stream().limit(LINES).forEach(loss -> invocation.out().line("  " + loss.sentence()));
        if (result.losses().size() > LINES) {
            invocation.out().line("  and " + (result.losses().size() - LINES) + " more, which --write-out=json lists");
        }
    }

    private static void printJson(Result result, Path directory, Invocation invocation) {
        JsonObject made = new JsonObject();
        made.addProperty("made", directory.toString());
        made.addProperty("member", result.member().memberId().toString());
        made.addProperty("cluster", Long.toHexString(result.member().clusterId()));
        made.addProperty("revision", result.revision());
        made.addProperty("from", result.source());
        made.addProperty("losses", result.losses().size());
        invocation.out().line(made.toString());
        result.losses().forEach(loss -> invocation.out().line(loss.json()));
    }
}

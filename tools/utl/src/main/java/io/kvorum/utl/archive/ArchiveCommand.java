package io.kvorum.utl.archive;

import io.kvorum.cli.Command;
import io.kvorum.cli.Flag;
import io.kvorum.utl.command.RestoreDestination;
import io.kvorum.utl.member.BumpFlag;

/** {@code archive}: the commands for continuous backups. */
public final class ArchiveCommand {
    private static final String ARCHIVE = "<archive URL or directory>";

    private ArchiveCommand() {}

    /** The command with its subcommands. */
    public static Command command() {
        Flag temporary = Flag.string(
                "temp-dir",
                "directory with space for the replayed state; defaults to the system's temporary directory");
        return new Command("archive", "", "Inspects and restores continuous backups")
                .ours()
                .withBelow(
                        Flag.string(OpenArchive.KEY_FILE, "file with the keys of an encrypted archive, one per line"),
                        Flag.string(OpenArchive.TIMELINE, "use only the timeline with this ID or number"),
                        Flag.bool(
                                OpenArchive.ACCEPT_INCOMPLETE,
                                "succeed despite gaps; a restore then uses the last state before the gap"))
                .has(
                        ArchiveExtraction.command(ARCHIVE).with(temporary),
                        new Command(
                                        "list",
                                        ARCHIVE,
                                        "Lists the timelines, the periods that they can restore, and known problems")
                                .runs(OpenArchive.action(ArchiveList::run)),
                        new Command("log", ARCHIVE, "Prints who changed which key, and when")
                                .describe("""
                                        Replays the archive and prints each put and deletion with its time, revision and user.
                                          kvorumutl archive log /backup/kvorum --prefix=/prod/ --since="1h ago"
                                        With -w json each line is an object, and keys are base64.""")
                                .with(
                                        Flag.string("key", "print only the changes of this key"),
                                        Flag.string("prefix", "print only the changes of keys with this prefix"),
                                        Flag.string("since", "print only changes at or after this time"),
                                        Flag.string("until", "print only changes at or before this time"),
                                        temporary)
                                .runs(OpenArchive.action(ArchiveLog::run)),
                        new Command(
                                        "restore",
                                        ARCHIVE,
                                        "Restores a past state into a data directory or a snapshot file")
                                .describe("""
                                        Restores the latest state, or the one selected by --at, --revision or --before-delete-of.
                                          kvorumutl archive restore /backup/kvorum --at="15m ago" --data-dir=restored.etcd
                                        A time is in RFC 3339 format, local ("2026-12-22 14:03") or relative ("15m ago"). By default,
                                        the members skip the lost revisions, so that clients that have seen them reload their caches.
                                        A snapshot file may be meant for etcd, so its revision is instead raised past every one in the archive.""")
                                .with(
                                        Flag.string("at", "restore the state at this time"),
                                        Flag.number("revision", "restore the state at this revision"),
                                        Flag.string(
                                                "before-delete-of",
                                                "restore the state just before this key was last deleted"),
                                        Flag.bool("prefix", "treat the key of --before-delete-of as a prefix"),
                                        Flag.string(
                                                "snapshot-file",
                                                "create this etcd snapshot file instead of a data directory"),
                                        BumpFlag.FLAG,
                                        Flag.string("storage", "storage plug-in of the new member, if not the default"),
                                        Flag.string(
                                                "wal", "write-ahead log plug-in of the new member, if not the default"),
                                        Flag.string(
                                                "temp-dir",
                                                "directory with space for the state that --before-delete-of replays; defaults to the system's temporary directory"))
                                .with(RestoreDestination.flags())
                                .runs(OpenArchive.action(ArchiveRestore::run)),
                        new Command("verify", ARCHIVE, "Replays every timeline and checks the stored state hashes")
                                .with(temporary)
                                .runs(OpenArchive.action(ArchiveVerify::run)));
    }
}

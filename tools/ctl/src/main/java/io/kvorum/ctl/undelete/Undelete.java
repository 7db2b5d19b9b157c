package io.kvorum.ctl.undelete;

import io.kvorum.cli.Command;
import io.kvorum.cli.CommandLine;
import io.kvorum.cli.Failure;
import io.kvorum.cli.Flag;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.extract.KeyFile;
import io.kvorum.cli.process.Passwords;
import io.kvorum.cli.process.Progress;
import io.kvorum.cli.text.Text;
import io.kvorum.cli.text.TypedTime;
import io.kvorum.client.keys.KeyPrefix;
import io.kvorum.ctl.server.ServerFailure;
import io.kvorum.ctl.session.Session;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The {@code undelete} command. */
public final class Undelete {
    static final String ARCHIVE = "archive";
    static final String KEY_FILE = "archive-key-file";
    static final String TIMELINE = "timeline";
    static final String ACCEPT_INCOMPLETE = "accept-incomplete";
    static final String TEMP_DIR = "temp-dir";
    static final String RESTORE_EXPIRED = "restore-expired";

    private static final String AT = "at";
    private static final String REVISION = "revision";
    static final String DRY_RUN = "dry-run";
    private static final String YES = "yes";
    private static final int KEYS_SHOWN = 20;

    /** The exit status that shells report after Ctrl-C. */
    private static final int INTERRUPTED = 130;

    private final CommandLine line;
    private final Invocation invocation;
    private final @Nullable TypedTime time;

    /** What to tell the user after an interruption; empty until the first write. */
    private volatile String resumeHint = "";

    /** Returns the command's definition. */
    public static Command command() {
        return new Command("undelete", "[options] <prefix>", "Restores deleted keys without overwriting existing ones")
                .ours()
                .describe("""
                        Restores keys under the prefix that existed at an earlier revision and do not exist now. Without --at and --revision,
                        it undoes the deletion under the prefix, and fails if it finds several, or if a compaction may hide some. It prints the plan and asks for confirmation.
                          kvorumctl undelete /prod
                          kvorumctl undelete /prod --at="15m ago" --archive=file:///backup/kvorum
                        A compacted revision needs --archive. So does --at, because the cluster's history has no timestamps.""")
                .with(
                        Flag.string(AT, "restore keys as of this time: RFC 3339, \"2026-12-22 14:03\" or \"15m ago\""),
                        Flag.number(REVISION, "restore keys as of this revision"),
                        Flag.string(ARCHIVE, "URL or directory of the cluster's archive"),
                        Flag.string(KEY_FILE, "file with the key of an encrypted archive"),
                        Flag.string(TIMELINE, "use only the archive's timeline with this ID or number"),
                        Flag.bool(ACCEPT_INCOMPLETE, "use the archive although a gap may hide later changes"),
                        Flag.bool(RESTORE_EXPIRED, "also restore keys whose lease no longer exists, without a lease"),
                        Flag.bool(DRY_RUN, "print the plan with all keys, and write nothing"),
                        Flag.bool(YES, "do not ask for confirmation").letter('y'),
                        Flag.string(TEMP_DIR, "directory for temporary files; defaults to the system's"))
                .runs((line, invocation) -> new Undelete(line, invocation).run());
    }

    private Undelete(CommandLine line, Invocation invocation) {
        this.line = line;
        this.invocation = invocation;
        Failure.require(line.words().size() == 1, "undelete expects one argument, the key prefix");
        Failure.require(!line.isGiven(AT) || !line.isGiven(REVISION), "specify only one of --at and --revision");
        Failure.require(!line.isGiven(REVISION) || line.number(REVISION) > 0, "--revision must be at least 1");
        Failure.require(
                !line.isGiven(AT) || line.isGiven(ARCHIVE),
                "--at needs --archive=URL, because the cluster's history has no timestamps;"
                        + " without an archive, use --revision, or neither flag to undo the latest deletion");
        for (String flag : List.of(KEY_FILE, TIMELINE, ACCEPT_INCOMPLETE)) {
            Failure.require(!line.isGiven(flag) || line.isGiven(ARCHIVE), "--" + flag + " needs --archive=URL");
        }
        try {
            this.time =
                    line.isGiven(AT) ? TypedTime.parse(line.text(AT), ZonedDateTime.now(ZoneId.systemDefault())) : null;
        } catch (IllegalArgumentException invalid) {
            throw Failure.badArguments("--at: " + invalid.getMessage());
        }
        Failure.require(
                line.isOn(YES) || line.isOn(DRY_RUN) || invocation.process().hasTerminal(),
                "cannot ask for confirmation without a terminal; use --dry-run to see the plan, or --yes to restore");
    }

    private void run() {
        Path parent =
                invocation.file(line.isGiven(TEMP_DIR) ? line.text(TEMP_DIR) : System.getProperty("java.io.tmpdir"));
        try (Session session = Session.open(line, invocation)) {
            Path directory = Files.createTempDirectory(parent, "kvorumctl-");
            invocation.process().onInterrupt(() -> interrupted(directory));
            try {
                run(session, directory);
            } finally {
                resumeHint = "";
                delete(directory);
            }
        } catch (ServerFailure failure) {
            throw Session.failure(Failure.ERROR, failure);
        } catch (IOException | UncheckedIOException failure) {
            throw new Failure(
                    Failure.ERROR,
                    "cannot use temporary files in " + parent + "; choose another --temp-dir: " + failure);
        }
    }

    private void run(Session session, Path directory) throws IOException {
        ClusterKeys cluster =
                new ClusterKeys(session, new KeyPrefix(Text.message(line.words().get(0))));
        long revision = select(new PastState(cluster, line, invocation, directory));
        KeyFile missing = new KeyFile(directory.resolve("missing"));
        Plan plan = new Plan(cluster, line.isOn(RESTORE_EXPIRED), missing);
        try (Progress progress = new Progress(invocation)) {
            plan.compare(KeyFile.past(directory), progress);
        }
        plan.print(invocation.out(), line.isOn(DRY_RUN) ? Long.MAX_VALUE : KEYS_SHOWN);
        if (plan.size() == 0) {
            invocation.out().line("Nothing to restore");
        } else if (line.isOn(DRY_RUN)) {
            invocation.out().line("Dry run: nothing was written");
        } else {
            confirm(plan.size());
            resumeHint = "To restore the remaining keys, run the command again with "
                    + (time == null ? "--revision=" + revision : "--at=" + time.instant());
            restore(session, missing, plan.size());
        }
    }

    private long select(PastState past) throws IOException {
        if (time != null) {
            return past.atTime(time);
        }
        return line.isGiven(REVISION) ? past.atRevision(line.number(REVISION)) : past.beforeLatestDeletion();
    }

    private void confirm(long keys) {
        if (line.isOn(YES)) {
            invocation.out().flush();
            return;
        }
        invocation.out().line("Restore " + Plan.keys(keys) + "? [y/N]").flush();
        String response = Passwords.readLine(invocation.in()).strip().toLowerCase(Locale.ROOT);
        if (!response.equals("y") && !response.equals(YES)) {
            throw new Failure(Failure.ERROR, "not confirmed; no key was restored");
        }
    }

    private void restore(Session session, KeyFile missing, long keys) throws IOException {
        GuardedWriter writer = new GuardedWriter(session, line.isOn(RESTORE_EXPIRED), invocation.error());
        try (Progress progress = new Progress(invocation)) {
            writer.write(missing, keys, progress);
        } catch (ServerFailure failure) {
            invocation.error().line(writer.summary() + " before the error. " + resumeHint);
            throw failure;
        }
        invocation.out().line(writer.summary());
        if (writer.tooLarge() > 0) {
            throw new Failure(
                    Failure.ERROR,
                    "too large to restore: " + Plan.keys(writer.tooLarge())
                            + "; raise --max-request-bytes on the server and on this command. " + resumeHint);
        }
    }

    private int interrupted(Path directory) {
        delete(directory);
        if (!resumeHint.isEmpty()) {
            invocation.error().line("\nInterrupted. " + resumeHint);
        }
        return INTERRUPTED;
    }

    /** Tolerates missing files, because the signal handler may call this concurrently on another thread. */
    private static void delete(Path directory) {
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            file.delete();
        }
        directory.toFile().delete();
    }
}

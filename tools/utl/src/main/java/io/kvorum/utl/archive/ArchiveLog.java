package io.kvorum.utl.archive;

import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.format.ArchivedEntry;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.recovery.Replay;
import io.kvorum.archive.recovery.Target;
import io.kvorum.ctl.cli.Failure;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.command.Command;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.utl.command.Work;
import io.kvorum.utl.inspect.KeyFilter;
import io.kvorum.utl.inspect.Lines;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** {@code archive log}. It replays the entries, because only the state knows which keys a range deletion or a transaction changed. */
final class ArchiveLog {
    private final OpenArchive archive;
    private final Lines lines;
    private final KeyFilter keys;
    private final long since;
    private final Target until;
    private boolean incomplete;

    private ArchiveLog(OpenArchive archive) {
        this.archive = archive;
        this.lines = new Lines(
                archive.line().text(Work.FORMAT.name()), archive.invocation().out());
        this.keys = KeyFilter.of(archive.line());
        this.since =
                archive.time("since").map(time -> time.instant().toEpochMilli()).orElse(0L);
        this.until =
                archive.time("until").map(time -> Target.time(time.instant())).orElse(Target.LATEST);
    }

    static void run(OpenArchive archive) throws IOException {
        ArchiveLog log = new ArchiveLog(archive);
        Workspace.run(archive, state -> {
            for (Inventory timeline : archive.selected()) {
                log.print(timeline, state);
            }
        });
        if (log.incomplete) {
            throw new Failure(Failure.ERROR, "the output is incomplete, because parts of the archive are unreadable");
        }
    }

    private void print(Inventory timeline, ReplicatedState state) throws IOException {
        try (ReplayProgress progress =
                new ReplayProgress(archive.invocation(), (entry, change) -> print(timeline, state, entry, change))) {
            if (archive.invocation().process().columns() > 0) {
                progress.hide(); // It would mix with the output
            }
            Replay replay = new Replay(archive.archive(), timeline, state, progress);
            List<ArchiveObject> bases = timeline.bases();
            boolean loaded = false;
            for (int i = 0; i < bases.size() && until.includes(bases.get(i).position()); i++) {
                long end = (i + 1 < bases.size() ? bases.get(i + 1).position() : timeline.newest()).wallMilliseconds();
                if (end < since) {
                    continue;
                }
                try {
                    if (!loaded) {
                        replay.load(bases.get(i));
                    }
                    replay.advanceToNextBase(until);
                    loaded = true;
                } catch (ArchiveException problem) {
                    archive.invocation().error().line("warning: " + problem.getMessage());
                    incomplete = true;
                    loaded = false;
                }
            }
        }
    }

    private void print(Inventory timeline, ReplicatedState state, ArchivedEntry entry, Change change) {
        if (entry.position().wallMilliseconds() < since || !keys.contains(change.key())) {
            return;
        }
        Command command = Objects.requireNonNull(Command.decode(((CommittedEntry.Command) entry.raw()).payload()));
        lines.begin(change.isDeletion() ? "deletion" : "put")
                .bytes("key", change.key())
                .number("revision", entry.position().revision())
                .text(
                        "time",
                        Instant.ofEpochMilli(entry.position().wallMilliseconds())
                                .toString());
        if (!command.caller().user().isEmpty()) {
            lines.name("user", command.caller().user());
        }
        lines.text("request", state.handlerOf(command).operation().name())
                .text("timeline", timeline.timeline().id())
                .end();
    }
}

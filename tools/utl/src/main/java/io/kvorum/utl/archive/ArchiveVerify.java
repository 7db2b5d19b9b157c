package io.kvorum.utl.archive;

import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.recovery.Replay;
import io.kvorum.archive.recovery.Target;
import io.kvorum.ctl.cli.Failure;
import io.kvorum.state.ReplicatedState;
import io.kvorum.utl.command.Work;
import io.kvorum.utl.inspect.Lines;
import java.io.IOException;

/** {@code archive verify}: loads every base snapshot and replays the log up to the next one. */
final class ArchiveVerify {
    private final OpenArchive archive;
    private final Lines lines;
    private int problems;

    private ArchiveVerify(OpenArchive archive) {
        this.archive = archive;
        this.lines = new Lines(
                archive.line().text(Work.FORMAT.name()), archive.invocation().out());
    }

    static void run(OpenArchive archive) throws IOException {
        Target.LATEST.select(archive.selected()); // Fails if nothing is recoverable
        ArchiveVerify verify = new ArchiveVerify(archive);
        Workspace.run(archive, state -> {
            for (Inventory timeline : archive.selected()) {
                for (ArchiveObject base : timeline.bases()) {
                    verify.verify(timeline, base, state);
                }
            }
        });
        if (verify.problems > 0) {
            throw new Failure(
                    Failure.ERROR,
                    "the archive has " + verify.problems + (verify.problems == 1 ? " problem" : " problems"));
        }
    }

    private void verify(Inventory timeline, ArchiveObject base, ReplicatedState state) throws IOException {
        try (ReplayProgress progress = new ReplayProgress(archive.invocation())) {
            Replay replay = new Replay(archive.archive(), timeline, state, progress);
            replay.load(base);
            replay.advanceToNextBase(Target.LATEST);
            lines.begin("verified")
                    .text("timeline", timeline.timeline().id())
                    .number("fromRevision", base.position().revision())
                    .number("toRevision", replay.position().revision())
                    .number("matchingHashes", replay.hashesCompared());
        } catch (ArchiveException problem) {
            problems++;
            lines.begin("problem")
                    .text("timeline", timeline.timeline().id())
                    .number("fromRevision", base.position().revision())
                    .text("error", ArchiveException.describe(problem));
        }
        lines.end();
        archive.invocation().out().flush();
    }
}

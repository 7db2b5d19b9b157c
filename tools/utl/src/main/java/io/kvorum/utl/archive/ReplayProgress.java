package io.kvorum.utl.archive;

import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.ArchivedEntry;
import io.kvorum.archive.recovery.ReplayListener;
import io.kvorum.cli.Invocation;
import io.kvorum.cli.process.Progress;
import io.kvorum.state.mvcc.key.Change;
import java.util.List;
import java.util.function.BiConsumer;

/** Shows the progress of a replay on a terminal, and passes the key changes on. */
final class ReplayProgress implements ReplayListener, AutoCloseable {
    private final Invocation invocation;
    private final Progress progress;
    private final BiConsumer<ArchivedEntry, Change> visitor;
    private long entries;

    ReplayProgress(Invocation invocation) {
        this(invocation, (entry, change) -> {});
    }

    ReplayProgress(Invocation invocation, BiConsumer<ArchivedEntry, Change> visitor) {
        this.invocation = invocation;
        this.progress = new Progress(invocation);
        this.visitor = visitor;
    }

    @Override
    public void loading(long bytes) {
        progress.count(bytes >> 20, 0, "MiB of the base snapshot loaded");
    }

    @Override
    public void skippedBase(ArchiveException problem) {
        invocation.error().line("warning: " + problem.getMessage() + "; trying the previous base snapshot");
    }

    @Override
    public void applied(ArchivedEntry entry, List<Change> changes) {
        progress.count(++entries, 0, "entries replayed");
        changes.forEach(change -> visitor.accept(entry, change));
    }

    void hide() {
        progress.close();
    }

    @Override
    public void close() {
        progress.close();
    }
}

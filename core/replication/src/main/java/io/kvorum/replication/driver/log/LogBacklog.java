package io.kvorum.replication.driver.log;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.spi.runtime.Signal;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The committed entries that {@link LogReplay} left on disk. They are read back one batch at a time, so that a restart needs little
 * memory however far the storage is behind the log. State machine's lane.
 */
public final class LogBacklog {
    private static final long BATCH_BYTES = 1 << 20;

    private final LogFetcher fetcher;
    private final TermRuns terms;
    private final long lastIndex;
    private final Queue<LogEntry> batch = new ConcurrentLinkedQueue<>();
    private Signal onRead = () -> {};
    private long nextIndex;
    private volatile boolean reading;

    LogBacklog(LogFetcher fetcher, TermRuns terms, long firstIndex, long lastIndex) {
        this.fetcher = fetcher;
        this.terms = terms;
        this.nextIndex = firstIndex;
        this.lastIndex = lastIndex;
    }

    /** Raises the signal whenever {@link #poll} should be called. Once, on the starting thread. */
    public void start(Signal signal) {
        onRead = signal;
        if (!isDone()) {
            signal.raise();
        }
    }

    /** The last entry of the backlog; the applied index if the backlog was empty from the start. */
    public long lastIndex() {
        return lastIndex;
    }

    public boolean isDone() {
        return nextIndex > lastIndex;
    }

    /** Returns null at the end, and while the next batch is being read. */
    public @Nullable LogEntry poll() {
        if (reading || isDone()) {
            return null;
        }
        LogEntry entry = batch.poll();
        if (entry == null) {
            reading = true;
            fetcher.fetch(nextIndex, lastIndex, BATCH_BYTES, this::add);
        } else {
            nextIndex++;
        }
        return entry;
    }

    private void add(List<LogEntry> entries) {
        // A batch can end with entries that later records overwrite.
        entries.stream()
                .takeWhile(entry -> terms.termAt(entry.index()) == entry.term())
                .forEachOrdered(batch::add);
        reading = false;
        onRead.raise();
    }
}

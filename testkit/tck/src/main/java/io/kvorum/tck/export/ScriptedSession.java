package io.kvorum.tck.export;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.SnapshotReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Plays the server's side of a session, on the test's thread. In the scripted history, each entry's revision equals its index. */
final class ScriptedSession implements ExportSession {
    private static final int BATCH_ENTRIES = 4;
    private static final long START_MILLISECONDS = 1_767_225_600_000L;

    private final Exporter exporter;
    private final long term;
    private final LongConsumer onAcknowledged;
    private final AtomicLong acknowledged;
    private final AtomicBoolean snapshotRequested = new AtomicBoolean();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final List<ScriptedSnapshot> snapshots = new ArrayList<>();
    private long delivered;

    /**
     * Creates a session that has not started.
     *
     * @param acknowledged the last acknowledged index that the member has recorded; 0 for none
     * @param onAcknowledged gets each index that the exporter acknowledges, and the first one that it returns from {@code start}
     */
    ScriptedSession(Exporter exporter, long term, long acknowledged, LongConsumer onAcknowledged) {
        this.exporter = exporter;
        this.term = term;
        this.acknowledged = new AtomicLong(acknowledged);
        this.onAcknowledged = onAcknowledged;
    }

    private static ExportPosition position(long index) {
        return new ExportPosition(index, 1, index, START_MILLISECONDS + index);
    }

    private static ExportedEntry entry(long index) {
        return new ExportedEntry(
                position(index),
                new CommittedEntry.Command(index, 1, Bytes.utf8("command " + index)),
                "user",
                ScriptedSnapshot.changes(index));
    }

    /** Starts the session. A new exporter gets a snapshot at entry 1. */
    ScriptedSession start() throws IOException {
        List<ExportPosition> positions = exporter.start(this);
        if (positions.isEmpty()) {
            snapshot(1, SnapshotReason.NEW);
            return this;
        }
        delivered = positions.get(0).index();
        if (!positions.get(0).equals(position(delivered))) {
            throw new AssertionError("start returned " + positions.get(0) + ", which was never delivered");
        }
        acknowledge(positions.get(0));
        exporter.resume(positions.get(0));
        return this;
    }

    ScriptedSession snapshot(long index, SnapshotReason reason) throws IOException {
        Optional<ExportPosition> previous = delivered == 0 ? Optional.empty() : Optional.of(position(delivered));
        ScriptedSnapshot snapshot = new ScriptedSnapshot(position(index), reason, previous, new AtomicBoolean());
        snapshots.add(snapshot);
        snapshotRequested.set(false);
        delivered = index;
        exporter.snapshot(snapshot);
        return this;
    }

    ScriptedSession exportUpTo(long index) throws IOException {
        while (delivered < index) {
            long first = delivered + 1;
            delivered = Math.min(index, delivered + BATCH_ENTRIES);
            exporter.export(LongStream.rangeClosed(first, delivered)
                    .mapToObj(ScriptedSession::entry)
                    .toList());
            if (snapshotRequested.get()) {
                snapshot(delivered, SnapshotReason.REQUESTED);
            }
            requireNoFailure();
        }
        return this;
    }

    ScriptedSession flush() throws IOException {
        exporter.flush();
        requireNoFailure();
        return this;
    }

    private void requireNoFailure() throws IOException {
        if (failure.get() != null) {
            throw new IOException("the exporter failed its session", failure.get());
        }
    }

    void stop() throws IOException {
        exporter.stop();
        snapshots.forEach(ScriptedSnapshot::close);
    }

    long acknowledgedIndex() {
        return acknowledged.get();
    }

    boolean hasOpenSnapshot() {
        return snapshots.stream().anyMatch(snapshot -> !snapshot.closed().get());
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public Optional<ExportPosition> acknowledged() {
        return Optional.of(acknowledged.get()).filter(index -> index > 0).map(ScriptedSession::position);
    }

    @Override
    public void acknowledge(ExportPosition position) {
        onAcknowledged.accept(position.index());
        acknowledged.accumulateAndGet(position.index(), Math::max);
    }

    @Override
    public void requestSnapshot() {
        snapshotRequested.set(true);
    }

    @Override
    public void fail(Throwable cause) {
        failure.compareAndSet(null, cause);
    }
}

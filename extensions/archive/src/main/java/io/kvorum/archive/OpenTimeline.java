package io.kvorum.archive;

import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.ArchivedEntry;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.TimelineWriter;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSession;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.StateHash;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.NodeRuntime;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * The timeline that a session is writing. Segments are written on the exporter's lane. Snapshots and maintenance take long, so they run
 * on a background lane and never delay a segment.
 */
final class OpenTimeline {
    private static final int BACKGROUND_TASKS_MAX = 16;

    private final TimelineWriter writer;
    private final ExportSession session;
    private final NodeRuntime runtime;
    private final Maintenance maintenance;
    private final Lane background;
    private final Queue<ExportSnapshot> openSnapshots = new ConcurrentLinkedQueue<>();
    private final Object firstBaseLock = new Object();

    /** Until it is stored. Guarded by its lock, which is held during the upload. */
    private @Nullable ExportSnapshot firstBase;

    private volatile ExportPosition written;
    private volatile boolean recoverable;
    private volatile boolean closed;

    /** What the requested snapshot is for. Background lane. */
    private boolean baseRequested;

    OpenTimeline(
            TimelineWriter writer,
            ExportPosition position,
            ExportSession session,
            NodeRuntime runtime,
            Maintenance maintenance) {
        this.writer = writer;
        this.written = position;
        this.session = session;
        this.runtime = runtime;
        this.maintenance = maintenance;
        this.background = runtime.lane("archive", BACKGROUND_TASKS_MAX, LaneKind.BACKGROUND);
    }

    /** Continues a timeline. Maintenance runs at once, because retention may have to make room for the next segment. */
    void resume() {
        recoverable = true;
        session.acknowledge(written);
        if (!background.offer(this::maintain)) {
            scheduleMaintenance();
        }
    }

    /** Starts a timeline. Nothing is acknowledged until its base snapshot is stored (EXP-1). */
    void begin(ExportSnapshot snapshot) throws IOException {
        synchronized (firstBaseLock) {
            firstBase = snapshot;
        }
        inBackground(snapshot, () -> {
            try {
                awaitFirstBase();
            } catch (IOException | RuntimeException failure) {
                if (!closed) {
                    session.fail(failure);
                }
                return;
            }
            scheduleMaintenance();
            writeHash(snapshot);
        });
    }

    /** Waits for the upload, or does it if the background lane has not started it. */
    void awaitFirstBase() throws IOException {
        synchronized (firstBaseLock) {
            if (firstBase != null) {
                writer.writeBase(firstBase.position(), firstBase::writeTo);
                firstBase = null;
                recoverable = true;
                session.acknowledge(written);
            }
        }
    }

    void append(List<ExportedEntry> entries) throws IOException {
        writer.writeSegment(
                written,
                entries.stream()
                        .map(entry -> new ArchivedEntry(entry.position(), entry.raw()))
                        .toList());
        written = entries.get(entries.size() - 1).position();
        if (recoverable) {
            session.acknowledge(written);
        }
    }

    /** Stores a snapshot that maintenance has requested, or only its hash. */
    void store(ExportSnapshot snapshot) throws IOException {
        inBackground(snapshot, () -> {
            if (baseRequested) {
                baseRequested = false;
                writer.writeBase(snapshot.position(), snapshot::writeTo);
            }
            writeHash(snapshot);
        });
    }

    private void writeHash(ExportSnapshot snapshot) throws IOException {
        Optional<StateHash> hash = snapshot.hash();
        if (hash.isPresent()) {
            writer.writeHash(snapshot.position(), hash.get());
        }
    }

    private void inBackground(ExportSnapshot snapshot, Task task) throws IOException {
        openSnapshots.add(snapshot);
        boolean accepted = background.offer(() -> {
            try (snapshot) {
                if (!closed) {
                    attempt("store a snapshot", task);
                }
            } finally {
                openSnapshots.remove(snapshot);
            }
        });
        if (!accepted) {
            throw new IOException("the archive is still busy with earlier snapshots");
        }
    }

    private void scheduleMaintenance() {
        runtime.schedule(background, maintenance.period(), () -> {
            if (!closed) {
                maintain();
            }
        });
    }

    private void maintain() {
        long now = runtime.clock().wallMilliseconds();
        attempt("delete old objects", () -> maintenance.deleteOld(now));
        if (!closed) {
            attempt("merge segments", () -> inspect(now));
            scheduleMaintenance();
        }
    }

    private void inspect(long now) throws IOException {
        long expected = written.index();
        Optional<Inventory> intact = maintenance.inventoryReaching(expected);
        if (intact.isEmpty()) {
            // The next session fills the gap from the server's history, or starts a new timeline.
            session.fail(new ArchiveException(
                    "objects of timeline " + writer.timeline().id()
                            + " have disappeared from the archive; check that no other program deletes them"));
            return;
        }
        baseRequested |= maintenance.isBaseDue(intact.get(), now);
        if (baseRequested || maintenance.takeHashTurn(intact.get(), now)) {
            session.requestSnapshot();
        }
        maintenance.merge(intact.get());
    }

    private interface Task {
        void run() throws IOException;
    }

    /** A failure leaves the archive recoverable, so the session continues and the next round retries. */
    private void attempt(String action, Task task) {
        try {
            task.run();
        } catch (IOException | RuntimeException failure) {
            if (!closed) {
                maintenance.failed(action, failure);
            }
        }
    }

    /** Abandons the background work. */
    void close() {
        closed = true;
        openSnapshots.forEach(ExportSnapshot::close);
    }
}

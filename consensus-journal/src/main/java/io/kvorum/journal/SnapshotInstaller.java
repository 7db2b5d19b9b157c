package io.kvorum.journal;

import io.kvorum.journal.store.Journal;
import io.kvorum.journal.store.StoredSnapshot;
import io.kvorum.replication.ApplyQueue;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotSink;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces the state with the newest snapshot when the member needs entries that the journal has released. */
final class SnapshotInstaller {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstaller.class);

    private final ReplicatedStateMachine machine;
    private final ApplyQueue delivery;
    private final SnapshotConnection connection;
    private final History history;
    private final Consumer<Membership> onMembership;
    private final Runnable onEnd;
    private final AtomicReference<Optional<SnapshotMeta>> installed = new AtomicReference<>(Optional.empty());
    private volatile boolean installing;

    /**
     * Creates an idle installer.
     *
     * @param onMembership receives the members in a snapshot before it is installed, since the leader may be one of them
     * @param onEnd wakes the journal lane when {@link #takeInstalled} has a result, or the installation must be retried
     */
    SnapshotInstaller(
            ReplicatedStateMachine machine,
            ApplyQueue delivery,
            SnapshotConnection connection,
            History history,
            Consumer<Membership> onMembership,
            Runnable onEnd) {
        this.machine = machine;
        this.delivery = delivery;
        this.connection = connection;
        this.history = history;
        this.onMembership = onMembership;
        this.onEnd = onEnd;
    }

    /** Whether entries have to wait for a snapshot that is being installed. */
    boolean isInstalling() {
        return installing;
    }

    /** The snapshot that was installed since the last call, if any. */
    Optional<SnapshotMeta> takeInstalled() {
        Optional<SnapshotMeta> meta = installed.getAndSet(Optional.empty());
        if (meta.isPresent()) {
            installing = false;
        }
        return meta;
    }

    /** Begins to install the newest snapshot. Journal lane. */
    void installNewest(long appliedUpTo) {
        if (connection.begin()) {
            installing = true;
            connection.run(
                    () -> connection.call(Journal::newestSnapshot, newest -> begin(newest, appliedUpTo), this::abort),
                    this::abort);
        }
    }

    private void begin(Optional<StoredSnapshot> newest, long appliedUpTo) {
        if (newest.isEmpty() || newest.get().index() <= appliedUpTo) {
            abort("the journal has released the entries after " + appliedUpTo + " and has no later snapshot yet");
            return;
        }
        SnapshotMeta meta =
                SnapshotDescription.decode(newest.get().description()).meta();
        LOG.info("installing the snapshot of entry {}, {} bytes, from the journal", meta.index(), meta.bytes());
        boolean accepted = machine.lane().offer(() -> next(newest.get(), meta, machine.beginInstall(meta)));
        if (!accepted) {
            abort("this member is overloaded");
        }
    }

    private void next(StoredSnapshot stored, SnapshotMeta meta, SnapshotSink sink) {
        connection.run(() -> fetch(stored, meta, sink), this::abort);
    }

    /** Fetches the next piece, resuming after the bytes that the sink has from an earlier attempt. */
    private void fetch(StoredSnapshot stored, SnapshotMeta meta, SnapshotSink sink) {
        long received = sink.received();
        if (received >= meta.bytes()) {
            seal(meta, SnapshotDescription.decode(stored.description()).token(), sink);
            return;
        }
        int piece = (int) (received / SnapshotWriter.PIECE_BYTES);
        int from = (int) (received % SnapshotWriter.PIECE_BYTES);
        connection.call(
                journal -> journal.readPiece(stored, piece),
                content -> {
                    if (content.isEmpty()) {
                        sink.abort();
                        abort("a newer snapshot has replaced it");
                        return;
                    }
                    Bytes rest = content.get().slice(from, content.get().length() - from);
                    sink.write(rest.toByteBuffer());
                    next(stored, meta, sink);
                },
                this::abort);
    }

    private void seal(SnapshotMeta meta, long token, SnapshotSink sink) {
        sink.seal().whenComplete((nothing, failure) -> {
            if (failure != null) {
                sink.abort();
                abort("the snapshot is corrupt: " + failure.getMessage());
                return;
            }
            onMembership.accept(meta.membership());
            Runnable before = () -> history.advance(new Position(meta.index(), meta.term(), token));
            delivery.install(meta, sink, before).thenRun(() -> {
                installed.set(Optional.of(meta));
                connection.end();
                onEnd.run();
            });
        });
    }

    private void abort(String reason) {
        LOG.warn("cannot install a snapshot from the journal; will retry: {}", reason);
        connection.endLater(() -> {
            installing = false;
            onEnd.run();
        });
    }
}

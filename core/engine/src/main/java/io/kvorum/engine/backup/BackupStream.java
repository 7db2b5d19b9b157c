package io.kvorum.engine.backup;

import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.SnapshotResponse;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.state.backup.EtcdBuckets;
import io.kvorum.state.backup.FrozenState;
import io.kvorum.state.etcdfile.EtcdFile;
import io.kvorum.state.snapshot.SnapshotFormat;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.Consumer;

/** Sends one backup as fast as its client takes it. Everything happens on one lane, in short steps. */
final class BackupStream {
    /** What etcd sends at once (F2). */
    private static final int BLOB_BYTES = 32 * 1024;

    /** A step is short, so that several backups go on side by side. */
    private static final int BLOBS_PER_STEP = 32;

    private static final int ROWS_PER_STEP = 10_000;

    private final RequestContext context;
    private final Sink<SnapshotResponse> sink;
    private final FrozenState state;
    private final EtcdFile file;
    private final String version;
    private final MessageDigest digest = SnapshotFormat.digest();
    private final Consumer<BackupStream> ended;
    private final Signal signal;
    private ByteBuffer pages = ByteBuffer.allocate(0);
    private SnapshotResponse waiting;
    private long sent;
    private boolean digestMade;
    private boolean over;

    /** @param ended runs once, on the lane, when the state has been given back */
    BackupStream(
            Lane lane,
            RequestContext context,
            Sink<SnapshotResponse> sink,
            FrozenState state,
            String version,
            Consumer<BackupStream> ended) {
        this.context = context;
        this.sink = sink;
        this.state = state;
        this.file = new EtcdFile(EtcdBuckets.of(state, version));
        this.version = version;
        this.ended = ended;
        this.signal = lane.signal(this::step);
    }

    /** Begins. Any thread. */
    void start() {
        sink.onReady(signal::raise);
        context.onCancel(signal::raise);
        signal.raise();
    }

    /** Ends it before its end. On the lane. */
    void stop(ErrorCode reason) {
        end();
        sink.fail(new KvorumException(reason));
    }

    /** Ends it because its rows cannot be kept any longer. On the lane. */
    void abandon(String reason) {
        end();
        sink.fail(KvorumException.withText(
                StatusCode.UNAVAILABLE, "the snapshot transfer took too long: " + reason, Retry.SAFE));
    }

    private void step() {
        if (over) {
            return;
        }
        if (context.cancelled()) {
            end();
            return;
        }
        try {
            if (file.measure(ROWS_PER_STEP) || sendSome()) {
                signal.raise();
            }
        } catch (StorageException lost) {
            // A storage keeps old rows for readers within a bound: a client that takes hours loses them.
            abandon(lost.getMessage());
        }
    }

    /** Whether it can go on at once. */
    private boolean sendSome() {
        for (int i = 0; i < BLOBS_PER_STEP; i++) {
            if (waiting == null) {
                waiting = nextMessage();
            }
            if (waiting == null) {
                end();
                sink.complete();
                return false;
            }
            if (!sink.offer(waiting)) {
                return false;
            }
            waiting = null;
        }
        return true;
    }

    private SnapshotResponse nextMessage() {
        long left = file.bytes() - sent;
        if (left == 0) {
            if (digestMade) {
                return null;
            }
            digestMade = true;
            return message(digest.digest(), 0);
        }
        byte[] blob = new byte[(int) Math.min(BLOB_BYTES, left)];
        for (int filled = 0; filled < blob.length; ) {
            if (!pages.hasRemaining()) {
                pages = file.next();
            }
            int count = Math.min(blob.length - filled, pages.remaining());
            pages.get(blob, filled, count);
            filled += count;
        }
        digest.update(blob);
        sent += blob.length;
        return message(blob, file.bytes() - sent);
    }

    private SnapshotResponse message(byte[] blob, long remaining) {
        return SnapshotResponse.newBuilder()
                .setRemainingBytes(remaining)
                .setBlob(UnsafeByteOperations.unsafeWrap(blob))
                .setVersion(version)
                .build();
    }

    private void end() {
        if (!over) {
            over = true;
            file.close();
            state.rows().close();
            ended.accept(this);
        }
    }
}

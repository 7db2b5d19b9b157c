package io.kvorum.engine.snapshot;

import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.state.schema.Schema;
import io.kvorum.state.snapshot.SnapshotChunk;
import io.kvorum.state.snapshot.SnapshotWriter;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * A snapshot that is read straight from a frozen view of the storage. Receivers need the length and the checksum in advance, so a first
 * pass computes them and records where each chunk starts; a read then encodes its chunk again. Any thread.
 */
final class ViewSource implements MeasuredSource {
    /** Enough for a few members that are sent different positions at once. */
    private static final int CACHED_CHUNKS = 4;

    private final StorageSnapshot view;
    private final Schema schema;
    private final AppliedState at;
    private final Consumer<ViewSource> onClose;
    private final SnapshotWriter firstPass;

    /** By position. A chunk is represented by its start alone: about 150 bytes of heap per 256 KiB. */
    private final TreeMap<Long, SnapshotWriter.Piece> pieces = new TreeMap<>();

    private final ArrayDeque<Encoded> cache = new ArrayDeque<>();
    private long length;
    private volatile SnapshotMeta meta;
    private boolean closed;

    private record Encoded(long position, ByteBuffer bytes) {}

    /** @param view closed with this source */
    ViewSource(StorageSnapshot view, Schema schema, AppliedState at, Consumer<ViewSource> onClose) {
        this.view = view;
        this.schema = schema;
        this.at = at;
        this.onClose = onClose;
        this.firstPass = new SnapshotWriter(view, schema);
    }

    @Override
    public synchronized boolean measure() {
        requireOpen();
        for (long until = length + Snapshots.SLICE_BYTES; length < until; ) {
            SnapshotWriter.Piece piece = firstPass.next();
            if (piece == null) {
                meta = new SnapshotMeta(at.index(), at.term(), at.membership(), length, firstPass.checksum());
                return false;
            }
            pieces.put(length, piece.start() == null ? piece : new SnapshotWriter.Piece(null, piece.start()));
            length += piece.bytes().remaining();
        }
        return true;
    }

    @Override
    public SnapshotMeta meta() {
        return meta;
    }

    @Override
    public synchronized int read(long position, ByteBuffer target) {
        requireOpen();
        long next = position;
        while (target.hasRemaining() && next < length) {
            Map.Entry<Long, SnapshotWriter.Piece> piece = pieces.floorEntry(next);
            ByteBuffer bytes = bytesOf(piece.getKey(), piece.getValue());
            int offset = (int) (next - piece.getKey());
            int count = Math.min(target.remaining(), bytes.remaining() - offset);
            target.put(bytes.slice(offset, count));
            next += count;
        }
        return (int) (next - position);
    }

    private ByteBuffer bytesOf(long position, SnapshotWriter.Piece piece) {
        if (piece.start() == null) {
            return piece.bytes();
        }
        for (Encoded chunk : cache) {
            if (chunk.position() == position) {
                return chunk.bytes();
            }
        }
        ByteBuffer bytes = SnapshotChunk.encode(view, schema, piece.start()).bytes();
        if (position + bytes.remaining() != pieces.higherKey(position)) {
            throw new IllegalStateException("the storage snapshot at entry " + at.index() + " has changed (STO-5)");
        }
        if (cache.size() == CACHED_CHUNKS) {
            cache.removeFirst();
        }
        cache.addLast(new Encoded(position, bytes));
        return bytes;
    }

    private void requireOpen() {
        if (closed) {
            throw new CancellationException("the snapshot at entry " + at.index() + " is closed");
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            view.close();
            onClose.accept(this);
        }
    }
}

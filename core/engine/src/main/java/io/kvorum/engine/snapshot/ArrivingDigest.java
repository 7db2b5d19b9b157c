package io.kvorum.engine.snapshot;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.state.snapshot.DamagedSnapshotException;
import io.kvorum.state.snapshot.SnapshotFormat;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/** Computes the SHA-256 of a snapshot while it arrives, unless it is a storage image, which the storage verifies. One thread at a time. */
final class ArrivingDigest {
    private final SnapshotMeta meta;
    private final long digested;
    private final MessageDigest digest = SnapshotFormat.digest();
    private final ByteBuffer magic = ByteBuffer.allocate(ImageHeader.MAGIC.length());
    private final ByteBuffer stored = ByteBuffer.allocate(SnapshotFormat.DIGEST_BYTES);

    ArrivingDigest(SnapshotMeta meta) {
        this.meta = meta;
        this.digested = meta.bytes() - SnapshotFormat.DIGEST_BYTES;
    }

    /** Takes in the bytes that follow those before; {@code position} is that of the first. */
    void add(long position, ByteBuffer bytes) {
        magic.put(bytes.slice(bytes.position(), Math.min(magic.remaining(), bytes.remaining())));
        if (isImage()) {
            return;
        }
        int content = (int) Math.max(0, Math.min(digested - position, bytes.remaining()));
        digest.update(bytes.slice(bytes.position(), content));
        stored.put(bytes.slice(bytes.position() + content, bytes.remaining() - content));
    }

    boolean isImage() {
        return Bytes.wrap(magic.array()).equals(ImageHeader.MAGIC);
    }

    /**
     * Compares with what the sender computed. Once.
     *
     * @throws DamagedSnapshotException if the {@code received} bytes are not what their sender wrote
     */
    void verify(long received) {
        if (isImage() && received == meta.bytes()) {
            return;
        }
        if (received != meta.bytes() || received < SnapshotFormat.MAGIC.length + SnapshotFormat.END_BYTES) {
            throw new DamagedSnapshotException("the snapshot is too short: " + received + " bytes");
        }
        ByteBuffer computed = ByteBuffer.wrap(digest.digest());
        if (!computed.equals(stored.flip()) || computed.getLong(0) != meta.checksum()) {
            throw new DamagedSnapshotException("the snapshot's SHA-256 checksum does not match its content");
        }
    }
}

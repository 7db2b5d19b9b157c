package io.kvorum.state.mvcc;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.schema.EngineRows;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The end of a checkpoint, before its checksum: says which storages it fits.
 *
 * @param complete the checkpoint has all changes up to this revision
 * @param newest it has none after this revision
 * @param compacted it lacks what a compaction at this revision removes, and nothing else; -1 for no compaction
 * @param fingerprint of the first row of {@code newest}
 */
record CheckpointTrailer(long complete, long newest, long compacted, long fingerprint) {
    static final int BYTES = 4 * Long.BYTES + Integer.BYTES;

    /** Raised with each change of the bytes, those of the index included. A checkpoint of an unknown version is dropped. */
    private static final int VERSION = 2;

    /** Has no packed branches, and is otherwise the same. */
    private static final int VERSION_UNPACKED = 1;

    byte[] encode() {
        return ByteBuffer.allocate(BYTES)
                .putLong(complete)
                .putLong(newest)
                .putLong(compacted)
                .putLong(fingerprint)
                .putInt(VERSION)
                .array();
    }

    static CheckpointTrailer decode(byte[] bytes) throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        CheckpointTrailer trailer =
                new CheckpointTrailer(fields.getLong(), fields.getLong(), fields.getLong(), fields.getLong());
        int version = fields.getInt();
        if (version != VERSION && version != VERSION_UNPACKED) {
            throw new IOException("it has the format of a different release");
        }
        return trailer;
    }

    /** Tells a storage that has come as far as a revision from one that is behind, or has another history. Blocks for the disk. */
    static long fingerprint(StorageBackend storage, long revision) {
        Bytes row = storage.get(EngineRows.KEYS, RevisionBytes.of(revision, 0));
        if (row == null) {
            return -1;
        }
        CRC32C crc = new CRC32C();
        crc.update(row.toByteBuffer());
        return crc.getValue();
    }

    /**
     * Checks that the checkpoint and the rows after it give the index that all rows would give. A release without checkpoints, a tool or an
     * operator may have changed the storage meanwhile.
     */
    void requireFit(StorageBackend storage) throws IOException {
        if (Compaction.scheduledIn(storage) > complete) {
            // A later deletion may have left no row, and its key would come back.
            throw new IOException("it is older than the last compaction");
        }
        if (Compaction.finishedIn(storage) < compacted || fingerprint(storage, newest) != fingerprint) {
            throw new IOException("it does not match the rows in the storage");
        }
    }
}

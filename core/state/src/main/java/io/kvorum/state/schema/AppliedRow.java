package io.kvorum.state.schema;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import java.nio.ByteBuffer;

/**
 * How far the state in the backend has come; written in the same batch as what was applied, so that the two never differ.
 *
 * @param index of the last applied entry
 * @param term the highest of all applied entries
 * @param wallMilliseconds latest wall time of any command; it never goes back
 */
public record AppliedRow(long index, long term, long wallMilliseconds) {
    /** Nothing is applied. */
    public static final AppliedRow NONE = new AppliedRow(0, 0, 0);

    /** What a storage holds. */
    public static AppliedRow read(StorageBackend backend) {
        return decode(backend.get(EngineRows.FACTS, EngineRows.APPLIED));
    }

    /** @param value null if the row does not exist */
    public static AppliedRow decode(Bytes value) {
        if (value == null) {
            return NONE;
        }
        ByteBuffer fields = value.toByteBuffer();
        return new AppliedRow(fields.getLong(), fields.getLong(), fields.getLong());
    }

    /** Adds it to a batch. */
    public void write(WriteBatch batch) {
        byte[] value = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(index)
                .putLong(term)
                .putLong(wallMilliseconds)
                .array();
        batch.put(EngineRows.FACTS, EngineRows.APPLIED, Bytes.wrap(value));
    }
}

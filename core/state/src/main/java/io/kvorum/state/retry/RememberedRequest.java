package io.kvorum.state.retry;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageCorruptionException;
import java.nio.ByteBuffer;

/**
 * One request and what became of it.
 *
 * <pre>
 * key: number (8 bytes)
 * value: format (1 byte) · time (8 bytes) · request key (16 bytes) · outcome (the rest)
 * </pre>
 *
 * @param number ascending in the order of the log
 * @param wallMilliseconds time of the command; never goes back from one to the next
 * @param outcome as {@link OutcomeCodec} writes it
 */
record RememberedRequest(long number, long wallMilliseconds, RequestKey key, Bytes outcome) {
    private static final byte FORMAT = 1;
    static final int HEAD_BYTES = 1 + Long.BYTES + RequestKey.BYTES;

    static RememberedRequest read(Bytes rowKey, Bytes value) {
        if (value.length() < HEAD_BYTES || value.get(0) != FORMAT) {
            throw new StorageCorruptionException(
                    "the row of retryable request " + rowKey + " has an unknown format", null);
        }
        ByteBuffer head = value.toByteBuffer().position(1);
        long time = head.getLong();
        // A copy: rows that are heard belong to whoever tells them.
        Bytes outcome =
                Bytes.wrap(value.slice(HEAD_BYTES, value.length() - HEAD_BYTES).toByteArray());
        return new RememberedRequest(rowKey.toByteBuffer().getLong(), time, RequestKey.read(head), outcome);
    }

    Bytes rowKey() {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    Bytes row() {
        ByteBuffer row =
                ByteBuffer.allocate(HEAD_BYTES + outcome.length()).put(FORMAT).putLong(wallMilliseconds);
        key.write(row);
        return Bytes.wrap(row.put(outcome.toByteBuffer()).array());
    }
}

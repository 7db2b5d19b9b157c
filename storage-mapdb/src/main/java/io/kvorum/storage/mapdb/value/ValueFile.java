package io.kvorum.storage.mapdb.value;

/**
 * The sizes of one value file at one moment.
 *
 * @param number positive; later files have higher numbers
 * @param bytes where its last record ends
 * @param liveBytes size of the records that rows refer to
 * @param liveValueBytes uncompressed size of the values in those records
 */
public record ValueFile(int number, long bytes, long liveBytes, long liveValueBytes) {
    /** Size of the records that no row refers to. */
    public long deadBytes() {
        return bytes - liveBytes;
    }

    ValueFile plus(ValueReference added) {
        return new ValueFile(
                number,
                bytes + added.recordBytes(),
                liveBytes + added.recordBytes(),
                liveValueBytes + added.valueBytes());
    }

    ValueFile minus(ValueReference released) {
        return new ValueFile(number, bytes, liveBytes - released.recordBytes(), liveValueBytes - released.valueBytes());
    }
}

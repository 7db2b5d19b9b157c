package io.kvorum.storage.mapdb.value;

import io.kvorum.spi.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The location of a value, stored in the tree in its place.
 *
 * <p>A reference starts with the store's marker: 64 random bits that clients never see. Other rows therefore need no tag, and a
 * store of format 1 starts to use value files without being rewritten.
 *
 * @param recordBytes size of the record in the file
 * @param valueBytes size of the uncompressed value
 */
record ValueReference(int file, int position, int recordBytes, int valueBytes) {
    private static final int BYTES = Long.BYTES + 4 * Integer.BYTES;
    private static final int PLAUSIBLE_VALUE_BYTES_MAX = 256 << 20;

    /** More than a record's header, keyspace name and key. */
    private static final int PLAUSIBLE_OVERHEAD_BYTES_MAX = 1024;

    /** Returns null if {@code stored} is an ordinary value. */
    static @Nullable ValueReference decode(Bytes stored, long marker) {
        if (stored.length() != BYTES) {
            return null;
        }
        ByteBuffer fields = stored.toByteBuffer();
        return fields.getLong() == marker
                ? new ValueReference(fields.getInt(), fields.getInt(), fields.getInt(), fields.getInt())
                : null;
    }

    /** For an unknown marker. Returns null if {@code stored} cannot be a reference; an ordinary value may also look like one. */
    static @Nullable ValueReference decodeIfPlausible(Bytes stored) {
        ValueReference reference =
                stored.length() == BYTES ? decode(stored, stored.toByteBuffer().getLong()) : null;
        return reference != null && reference.isPlausible() ? reference : null;
    }

    private boolean isPlausible() {
        return file > 0
                && position >= 0
                && position < ValueFiles.FILE_BYTES_MAX
                && recordBytes > ValueRecord.HEADER_BYTES
                && valueBytes > 0
                && valueBytes <= PLAUSIBLE_VALUE_BYTES_MAX
                && recordBytes - valueBytes <= PLAUSIBLE_OVERHEAD_BYTES_MAX;
    }

    Bytes encode(long marker) {
        return Bytes.wrap(ByteBuffer.allocate(BYTES)
                .putLong(marker)
                .putInt(file)
                .putInt(position)
                .putInt(recordBytes)
                .putInt(valueBytes)
                .array());
    }
}

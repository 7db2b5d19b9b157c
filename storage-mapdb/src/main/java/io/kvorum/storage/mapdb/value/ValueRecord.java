package io.kvorum.storage.mapdb.value;

import io.kvorum.spi.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import net.jpountz.lz4.LZ4Compressor;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.lz4.LZ4SafeDecompressor;

/**
 * One record of a value file. A file is a sequence of records without padding. Numbers are big-endian.
 *
 * <pre>
 * 4  CRC32C of the rest of the record
 * 4  size of the record
 * 4  size of the uncompressed value
 * 2  size of the keyspace name
 * 2  size of the key
 *    keyspace name, key, payload
 * </pre>
 *
 * The payload is an LZ4 block if it is shorter than the value, and otherwise the value itself. Keyspace and key let garbage collection
 * find the row that refers to the record.
 */
public final class ValueRecord {
    static final int HEADER_BYTES = 16;

    private static final int RECORD_SIZE = 4;
    private static final int VALUE_SIZE = 8;
    private static final int NAME_SIZE = 12;
    private static final int KEY_SIZE = 14;

    /** Compression must save an eighth of a value to be worth decompressing it at every read. */
    private static final int SAVING_DIVISOR = 8;

    /** Native code where it can be loaded, and otherwise Java code for the same format. zstd compresses better, but has no such fallback. */
    private static final LZ4Compressor COMPRESSOR = LZ4Factory.fastestInstance().fastCompressor();

    private static final LZ4SafeDecompressor DECOMPRESSOR =
            LZ4Factory.fastestInstance().safeDecompressor();

    private final ByteBuffer bytes;

    /** Wraps the first {@code length} bytes of {@code array}, at least a header. */
    ValueRecord(byte[] array, int length) {
        this.bytes = ByteBuffer.wrap(array, 0, length);
    }

    /** Copies a record that another store has encoded; empty if it does not match its checksum. */
    public static Optional<ValueRecord> copyOf(Bytes encoded) {
        return Optional.of(new ValueRecord(encoded.toByteArray(), encoded.length()))
                .filter(record -> record.length() >= HEADER_BYTES && record.isIntact());
    }

    /** An upper bound for the size of the buffer that {@link #encode} needs. */
    static int bufferBytes(Bytes keyspace, Bytes key, Bytes value) {
        return HEADER_BYTES + keyspace.length() + key.length() + COMPRESSOR.maxCompressedLength(value.length());
    }

    /** The result is valid until {@code buffer} is reused. */
    static ValueRecord encode(Bytes keyspace, Bytes key, Bytes value, byte[] buffer) {
        keyspace.copyTo(buffer, HEADER_BYTES);
        key.copyTo(buffer, HEADER_BYTES + keyspace.length());
        int start = HEADER_BYTES + keyspace.length() + key.length();
        int payload = COMPRESSOR.compress(value.array(), value.offset(), value.length(), buffer, start);
        if (payload >= value.length() - value.length() / SAVING_DIVISOR) {
            value.copyTo(buffer, start);
            payload = value.length();
        }
        ValueRecord record = new ValueRecord(buffer, start + payload);
        record.bytes
                .putInt(RECORD_SIZE, start + payload)
                .putInt(VALUE_SIZE, value.length())
                .putShort(NAME_SIZE, (short) keyspace.length())
                .putShort(KEY_SIZE, (short) key.length())
                .putInt(0, record.checksum());
        return record;
    }

    /** The record size that a header declares; not verified. */
    static int declaredBytes(byte[] header) {
        return ByteBuffer.wrap(header).getInt(RECORD_SIZE);
    }

    boolean isIntact() {
        return bytes.getInt(0) == checksum();
    }

    private int checksum() {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), Integer.BYTES, length() - Integer.BYTES);
        return (int) crc.getValue();
    }

    /** Size of the whole record in bytes. */
    public int length() {
        return bytes.limit();
    }

    int valueBytes() {
        return bytes.getInt(VALUE_SIZE);
    }

    /** The name of the row's keyspace. */
    public String keyspace() {
        return Bytes.wrap(bytes.array(), HEADER_BYTES, bytes.getShort(NAME_SIZE))
                .toUtf8();
    }

    /** The row's key. */
    public Bytes key() {
        return Bytes.wrap(bytes.array(), HEADER_BYTES + bytes.getShort(NAME_SIZE), bytes.getShort(KEY_SIZE));
    }

    /** The uncompressed value. */
    public Bytes value() {
        int start = HEADER_BYTES + bytes.getShort(NAME_SIZE) + bytes.getShort(KEY_SIZE);
        int payload = length() - start;
        if (payload == valueBytes()) {
            return Bytes.wrap(bytes.array(), start, payload);
        }
        byte[] value = new byte[valueBytes()];
        DECOMPRESSOR.decompress(bytes.array(), start, payload, value, 0);
        return Bytes.wrap(value);
    }

    ByteBuffer toByteBuffer() {
        return bytes.duplicate();
    }
}

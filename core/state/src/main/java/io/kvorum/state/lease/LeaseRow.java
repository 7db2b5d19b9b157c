package io.kvorum.state.lease;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.WriteBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * How a lease is stored: its id is the key; the value is one byte of format, eight of lifetime and eight of checkpointed
 * remaining lifetime, in seconds, most significant byte first.
 */
public final class LeaseRow {
    private static final byte FORMAT = 1;
    private static final int LENGTH = 1 + 2 * Long.BYTES;

    private LeaseRow() {}

    static Bytes key(long id) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
    }

    static Bytes value(LeaseRecord record) {
        return Bytes.wrap(ByteBuffer.allocate(LENGTH)
                .put(FORMAT)
                .putLong(record.lifetimeSeconds())
                .putLong(record.remainingSeconds())
                .array());
    }

    /** The value that etcd keeps for a lease: id, lifetime, checkpointed rest (F110). */
    public static Bytes etcdValue(Bytes key, Bytes value) {
        LeaseRecord record = decode(key, value, LeaseObserver.NONE);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            writeField(out, 1, record.id());
            writeField(out, 2, record.lifetimeSeconds());
            writeField(out, 3, record.remainingSeconds());
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException("failed to write to an in-memory buffer", impossible);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    /** Reads what {@link #etcdValue} gives, and adds it to what is to be stored. */
    public static void putEtcdValue(Bytes lease, WriteBatch batch) throws IOException {
        long[] fields = new long[4];
        CodedInputStream in = CodedInputStream.newInstance(lease.toByteBuffer());
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field < fields.length && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_VARINT) {
                fields[field] = in.readInt64();
            } else if (!in.skipField(tag)) {
                break;
            }
        }
        LeaseRecord record = new LeaseRecord(fields[1], fields[2], fields[3]);
        batch.put(LeaseTable.LEASES, key(record.id()), value(record));
    }

    private static void writeField(CodedOutputStream out, int field, long number) throws IOException {
        if (number != 0) {
            out.writeInt64(field, number);
        }
    }

    static <L extends LeaseRecord> L decode(Bytes key, Bytes value, LeaseObserver<L> observer) {
        if (value.length() != LENGTH || value.get(0) != FORMAT) {
            throw new StorageCorruptionException("the row of lease " + key + " has an unknown format: " + value, null);
        }
        ByteBuffer content = value.toByteBuffer().position(1);
        return observer.create(key.toByteBuffer().getLong(), content.getLong(), content.getLong());
    }
}

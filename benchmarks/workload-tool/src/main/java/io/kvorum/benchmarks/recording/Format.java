package io.kvorum.benchmarks.recording;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.KeyValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The bytes of a recording. The header has the magic number, the format's number, the {@link Completeness}, the file's length and a
 * checksum. It is rewritten in place at the end, which works on a full disk too. Each entry follows in a frame: its length, the
 * length's checksum, the entry's checksum, and the entry. Checksums are CRC32C.
 */
final class Format {
    /** "KVORUMWL" in ASCII. */
    static final long MAGIC = 0x4b564f52554d574cL;

    static final int NUMBER = 1;
    static final int HEADER_BYTES = 28;
    static final int FRAME_BYTES = 12;

    private Format() {}

    static ByteBuffer header(Completeness completeness, long length) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
                .putLong(MAGIC)
                .putInt(NUMBER)
                .putInt(completeness.code)
                .putLong(length);
        return header.putInt(checksum(header.array(), header.position())).flip();
    }

    static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    static byte[] encode(Entry entry) throws IOException {
        if (entry instanceof Entry.Start e) {
            return fields(1, e.revision(), e.timed() ? 1 : 0, e.source());
        } else if (entry instanceof Entry.Key e) {
            return fields(2, e.keyValue());
        } else if (entry instanceof Entry.Lease e) {
            return fields(3, e.id(), e.ttlSeconds());
        } else if (entry instanceof Entry.Role e) {
            return fields(4, e.role());
        } else if (entry instanceof Entry.User e) {
            return fields(5, e.user().toBuilder().clearPassword().build());
        } else if (entry instanceof Entry.StateEnd e) {
            return fields(6, e.authEnabled() ? 1 : 0);
        } else if (entry instanceof Entry.Open e) {
            return fields(7, e.call(), e.micros(), e.connection(), e.user(), e.method());
        } else if (entry instanceof Entry.Request e) {
            return fields(8, e.call(), e.micros(), e.message());
        } else if (entry instanceof Entry.Response e) {
            return fields(9, e.call(), e.micros(), e.message());
        } else if (entry instanceof Entry.Close e) {
            return fields(10, e.call(), e.micros(), e.code().value(), e.description());
        }
        Entry.Change e = (Entry.Change) entry;
        return fields(
                11,
                e.micros(),
                e.revision(),
                WatchResponse.newBuilder().addAllEvents(e.events()).build());
    }

    static Entry decode(byte[] bytes) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        return switch (in.readInt32()) {
            case 1 -> new Entry.Start(in.readInt64(), in.readBool(), in.readString());
            case 2 -> new Entry.Key(KeyValue.parseFrom(in.readBytes()));
            case 3 -> new Entry.Lease(in.readInt64(), in.readInt64());
            case 4 -> new Entry.Role(io.kvorum.api.authpb.Role.parseFrom(in.readBytes()));
            case 5 -> new Entry.User(io.kvorum.api.authpb.User.parseFrom(in.readBytes()));
            case 6 -> new Entry.StateEnd(in.readBool());
            case 7 -> new Entry.Open(in.readInt64(), in.readInt64(), in.readInt32(), in.readString(), in.readString());
            case 8 -> new Entry.Request(in.readInt64(), in.readInt64(), in.readBytes());
            case 9 -> new Entry.Response(in.readInt64(), in.readInt64(), in.readBytes());
            case 10 ->
                new Entry.Close(
                        in.readInt64(),
                        in.readInt64(),
                        Status.fromCodeValue(in.readInt32()).getCode(),
                        in.readString());
            case 11 ->
                new Entry.Change(
                        in.readInt64(),
                        in.readInt64(),
                        WatchResponse.parseFrom(in.readBytes()).getEventsList());
            default -> throw new InvalidProtocolBufferException("unknown kind of entry");
        };
    }

    /** Numbers become varints; everything else is prefixed with its length. */
    private static byte[] fields(Object... fields) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 256);
        for (Object field : fields) {
            if (field instanceof Number number) {
                out.writeInt64NoTag(number.longValue());
            } else if (field instanceof String text) {
                out.writeStringNoTag(text);
            } else if (field instanceof Message message) {
                out.writeMessageNoTag(message);
            } else {
                out.writeBytesNoTag((ByteString) field);
            }
        }
        out.flush();
        return bytes.toByteArray();
    }
}

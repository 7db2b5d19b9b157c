package io.kvorum.state.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.NewerDataException;
import io.kvorum.state.access.Caller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * One replicated request: an envelope, then the request in wire form.
 *
 * <pre>
 * format version (1 byte) · operation (1 byte) · request id (8 bytes) · origin (8 bytes) · wall time (8 bytes)
 * · decided term (varint) · auth revision (varint) · retry id (length, UTF-8) · user (length, UTF-8) · request (the rest)
 * </pre>
 *
 * <p>Format 2 is used only for a caller from an authenticator. After the user, it has the number of roles (varint) and each role
 * (length, UTF-8).
 *
 * @param operation code of the {@link Operation}
 * @param requestId unique among all requests of one origin, over restarts too; the origin finds its waiting caller by it
 * @param origin the member that proposed it
 * @param wallMilliseconds the origin's wall clock; the state keeps the maximum, so that its time never goes back
 * @param decidedTerm term in which a leader alone decided this, 0 if nobody's leadership matters (CON-10)
 * @param retryId by which a repeated request is recognised; empty if the caller gave none
 * @param caller whose rights count when it is applied
 * @param request the request in wire form, sharing the log entry's bytes
 */
public record Command(
        int operation,
        long requestId,
        long origin,
        long wallMilliseconds,
        long decidedTerm,
        String retryId,
        Caller caller,
        ByteString request) {
    /** Of the envelope. */
    public static final int FORMAT_VERSION = 1;

    private static final int OUTSIDE_CALLER_FORMAT = 2;

    /** Longest retry id, in UTF-8. */
    public static final int RETRY_ID_BYTES_MAX = 64;

    private static final int FIXED_BYTES = 2 + 3 * Long.BYTES;

    /** Upper bound of what the envelope adds to a request whose user name has {@code userBytes}. */
    public static int overheadBytes(int userBytes) {
        return FIXED_BYTES + 4 * 10 + RETRY_ID_BYTES_MAX + userBytes;
    }

    /** Whether a text is short enough for an id by which a repeated request is recognised. */
    public static boolean isRetryId(String text) {
        return text.length() <= RETRY_ID_BYTES_MAX
                && text.getBytes(StandardCharsets.UTF_8).length <= RETRY_ID_BYTES_MAX;
    }

    /** Encodes a command straight from its message: one array, written once. */
    public static Bytes encode(
            Caller caller,
            Operation<?, ?> operation,
            long requestId,
            long origin,
            long wallMilliseconds,
            long decidedTerm,
            MessageLite request) {
        return encode(caller, operation, requestId, origin, wallMilliseconds, decidedTerm, "", request);
    }

    /** The same for a request that its caller may send again. */
    public static Bytes encode(
            Caller caller,
            Operation<?, ?> operation,
            long requestId,
            long origin,
            long wallMilliseconds,
            long decidedTerm,
            String retryId,
            MessageLite request) {
        int size = FIXED_BYTES
                + CodedOutputStream.computeUInt64SizeNoTag(decidedTerm)
                + CodedOutputStream.computeUInt64SizeNoTag(caller.authRevision())
                + CodedOutputStream.computeStringSizeNoTag(retryId)
                + CodedOutputStream.computeStringSizeNoTag(caller.user())
                + (caller.isOutside() ? size(caller.outsideRoles()) : 0)
                + request.getSerializedSize();
        byte[] encoded = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(encoded);
        try {
            out.write((byte) (caller.isOutside() ? OUTSIDE_CALLER_FORMAT : FORMAT_VERSION));
            out.write((byte) operation.code());
            out.writeFixed64NoTag(requestId);
            out.writeFixed64NoTag(origin);
            out.writeFixed64NoTag(wallMilliseconds);
            out.writeUInt64NoTag(decidedTerm);
            out.writeUInt64NoTag(caller.authRevision());
            out.writeStringNoTag(retryId);
            out.writeStringNoTag(caller.user());
            if (caller.isOutside()) {
                out.writeUInt32NoTag(caller.outsideRoles().size());
                for (String role : caller.outsideRoles()) {
                    out.writeStringNoTag(role);
                }
            }
            request.writeTo(out);
            out.checkNoSpaceLeft();
        } catch (IOException impossible) {
            throw new UncheckedIOException("the encoded command is larger than its computed size", impossible);
        }
        return Bytes.wrap(encoded);
    }

    private static int size(List<String> roles) {
        int size = CodedOutputStream.computeUInt32SizeNoTag(roles.size());
        for (String role : roles) {
            size += CodedOutputStream.computeStringSizeNoTag(role);
        }
        return size;
    }

    private static List<String> readRoles(CodedInputStream in) throws IOException {
        List<String> roles = new ArrayList<>();
        for (int left = in.readUInt32(); left > 0; left--) {
            roles.add(in.readString());
        }
        return List.copyOf(roles);
    }

    /** For a member that must not go on, as it would apply less than others. */
    public static NewerDataException unknown(int format, int operation) {
        return new NewerDataException(
                "the log contains a command of format " + format + " with operation " + operation);
    }

    /**
     * Decodes an entry's payload.
     *
     * @return null if it is no command of any release: it has no effect then, on every member
     * @throws NewerDataException if it is in the form of a newer release
     */
    public static Command decode(Bytes payload) {
        ByteString whole = UnsafeByteOperations.unsafeWrap(payload.array(), payload.offset(), payload.length());
        CodedInputStream in = whole.newCodedInput();
        try {
            int format = in.readRawByte();
            int code = in.readRawByte();
            if (format != FORMAT_VERSION && format != OUTSIDE_CALLER_FORMAT) {
                throw unknown(format, code);
            }
            long requestId = in.readFixed64();
            long origin = in.readFixed64();
            long wallMilliseconds = in.readFixed64();
            long decidedTerm = in.readUInt64();
            long authRevision = in.readUInt64();
            String retryId = in.readString();
            return new Command(
                    code,
                    requestId,
                    origin,
                    wallMilliseconds,
                    decidedTerm,
                    retryId,
                    format == FORMAT_VERSION
                            ? Caller.of(in.readString(), authRevision)
                            : new Caller(in.readString(), authRevision, readRoles(in)),
                    whole.substring(in.getTotalBytesRead()));
        } catch (IOException malformed) {
            return null;
        }
    }
}

package io.kvorum.engine.join;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.engine.join.JoinMessage.Accepted;
import io.kvorum.engine.join.JoinMessage.Declined;
import io.kvorum.engine.join.JoinMessage.Invitation;
import io.kvorum.engine.join.JoinMessage.Probe;
import io.kvorum.engine.join.JoinMessage.Reason;
import io.kvorum.engine.join.JoinMessage.Request;
import io.kvorum.engine.join.JoinMessage.Running;
import io.kvorum.engine.join.JoinMessage.Stage;
import io.kvorum.engine.join.JoinMessage.Verified;
import io.kvorum.engine.join.JoinMessage.Verify;
import io.kvorum.engine.join.JoinMessage.Waiting;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** The wire form of a {@link JoinMessage}: a type byte, then the record's components. Later releases may append more. */
final class JoinCodec {

    /** The first byte of a member list in {@link MembersProtocol}. */
    private static final byte RUNNING = 1;

    private static final byte PROBE = 64;
    private static final byte WAITING = 65;
    private static final byte REQUEST = 66;
    private static final byte VERIFY = 67;
    private static final byte VERIFIED = 68;
    private static final byte ACCEPTED = 69;
    private static final byte DECLINED = 70;
    private static final byte INVITATION = 71;

    private static final int REQUEST_BYTES_MAX = 16 * 1024;

    private JoinCodec() {}

    /** The request without its signature. */
    static Bytes signedPart(Request request) {
        return encode(withSignature(request, Bytes.EMPTY));
    }

    static Request withSignature(Request request, Bytes signature) {
        return new Request(
                request.clusterId(),
                request.name(),
                request.peerUrls(),
                request.token(),
                request.mayReplace(),
                request.mayJoin(),
                signature);
    }

    static Bytes encode(JoinMessage message) {
        if (message instanceof Running running) {
            return MembersProtocol.withHistory(
                    MembersProtocol.encode(running.peer().list()),
                    running.peer().history());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            write(message, out);
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException("failed to write to an in-memory buffer", impossible);
        }
        return Bytes.wrap(bytes.toByteArray());
    }

    private static void write(JoinMessage message, CodedOutputStream out) throws IOException {
        if (message instanceof Waiting waiting) {
            out.write(WAITING);
            out.writeStringNoTag(waiting.stage().name());
            out.writeFixed64NoTag(waiting.foundingClusterId());
        } else if (message instanceof Request request) {
            out.write(REQUEST);
            out.writeFixed64NoTag(request.clusterId());
            out.writeStringNoTag(request.name());
            out.writeUInt32NoTag(request.peerUrls().size());
            for (String url : request.peerUrls()) {
                out.writeStringNoTag(url);
            }
            out.writeRawBytes(request.token().toByteArray());
            out.writeBoolNoTag(request.mayReplace());
            out.writeBoolNoTag(request.mayJoin());
            out.writeByteArrayNoTag(request.signature().toByteArray());
        } else if (message instanceof Verify verify) {
            out.write(VERIFY);
            out.writeRawBytes(verify.token().toByteArray());
        } else if (message instanceof Verified verified) {
            out.write(VERIFIED);
            out.writeBoolNoTag(verified.matches());
        } else if (message instanceof Accepted accepted) {
            out.write(ACCEPTED);
            out.writeFixed64NoTag(accepted.id().value());
            out.writeByteArrayNoTag(MembersProtocol.encode(accepted.cluster()).toByteArray());
        } else if (message instanceof Declined declined) {
            out.write(DECLINED);
            out.writeStringNoTag(declined.reason().name());
            out.writeStringNoTag(declined.text());
        } else if (message instanceof Invitation invitation) {
            out.write(INVITATION);
            out.writeByteArrayNoTag(MembersProtocol.encode(invitation.cluster()).toByteArray());
            out.writeByteArrayNoTag(invitation.signature().toByteArray());
        } else {
            out.write(PROBE);
        }
    }

    /** @throws IllegalArgumentException if the request is malformed or too large */
    static JoinMessage decodeRequest(Bytes bytes) {
        if (bytes.length() > REQUEST_BYTES_MAX) {
            throw new IllegalArgumentException("the join request is larger than " + REQUEST_BYTES_MAX + " bytes");
        }
        return decode(bytes);
    }

    /** @throws IllegalArgumentException if the message is malformed */
    static JoinMessage decode(Bytes bytes) {
        CodedInputStream in = CodedInputStream.newInstance(bytes.array(), bytes.offset(), bytes.length());
        try {
            byte type = in.readRawByte();
            return switch (type) {
                case RUNNING -> new Running(MembersProtocol.decodeHistory(bytes));
                case PROBE -> new Probe();
                case WAITING -> new Waiting(Stage.valueOf(in.readString()), in.readFixed64());
                case REQUEST ->
                    new Request(
                            in.readFixed64(),
                            in.readString(),
                            readUrls(in),
                            readToken(in),
                            in.readBool(),
                            in.readBool(),
                            Bytes.wrap(in.readByteArray()));
                case VERIFY -> new Verify(readToken(in));
                case VERIFIED -> new Verified(in.readBool());
                case ACCEPTED -> new Accepted(new MemberId(in.readFixed64()), readMembers(in));
                case DECLINED -> new Declined(Reason.valueOf(in.readString()), in.readString());
                case INVITATION -> new Invitation(readMembers(in), Bytes.wrap(in.readByteArray()));
                default -> throw new IllegalArgumentException("unknown type of join message: " + type);
            };
        } catch (IOException malformed) {
            throw new IllegalArgumentException("cannot parse the join message", malformed);
        }
    }

    private static MembersProtocol.Members readMembers(CodedInputStream in) throws IOException {
        return MembersProtocol.decodeHistory(Bytes.wrap(in.readByteArray())).list();
    }

    private static Bytes readToken(CodedInputStream in) throws IOException {
        return Bytes.wrap(in.readRawBytes(JoinMessage.TOKEN_BYTES));
    }

    private static List<String> readUrls(CodedInputStream in) throws IOException {
        List<String> urls = new ArrayList<>();
        for (int left = in.readUInt32(); left > 0; left--) {
            urls.add(in.readString());
        }
        return urls;
    }
}

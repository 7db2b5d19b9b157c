package io.kvorum.ratis;

import io.kvorum.spi.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** A request between members: one byte for the type, then the content. */
final class PeerMessage {
    /** The request type. */
    enum Kind {
        VOTE(0),
        APPEND(1),
        CAMPAIGN(2),
        PROPOSE(3),
        READ(4),
        INSTALL(5);

        private static final Kind[] ALL = values();

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }
    }

    private PeerMessage() {}

    static Bytes encode(Kind kind, MessageLite content) {
        byte[] message = new byte[1 + content.getSerializedSize()];
        message[0] = kind.code;
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(message, 1, message.length - 1);
            content.writeTo(out);
            out.flush();
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return Bytes.wrap(message);
    }

    static Bytes encode(Kind kind, ByteBuffer content) {
        return Bytes.wrap(ByteBuffer.allocate(1 + content.remaining())
                .put(kind.code)
                .put(content)
                .array());
    }

    /** @throws IllegalArgumentException if this release does not know the type */
    static Kind kind(Bytes message) {
        for (Kind kind : Kind.ALL) {
            if (!message.isEmpty() && message.get(0) == kind.code) {
                return kind;
            }
        }
        throw new IllegalArgumentException("unknown message type");
    }

    static ByteBuffer content(Bytes message) {
        return message.slice(1, message.length() - 1).toByteBuffer();
    }
}

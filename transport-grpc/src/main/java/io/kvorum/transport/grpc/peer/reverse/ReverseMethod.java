package io.kvorum.transport.grpc.peer.reverse;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.kvorum.api.kvorumpb.ReverseFrame;
import io.kvorum.spi.Bytes;
import io.kvorum.transport.grpc.peer.handshake.PeerHeaders;
import io.kvorum.transport.grpc.peer.wire.PeerMethod;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The stream that carries one reverse call, and the encoding of its frames. */
final class ReverseMethod {
    static final MethodDescriptor<Bytes, Bytes> DESCRIPTOR =
            PeerMethod.of("Reverse", MethodType.BIDI_STREAMING, PeerMethod.BYTES);

    /** The ID of the request that the stream was opened for. */
    static final Metadata.Key<String> CALL_ID = PeerHeaders.key("kvorum-call-id");

    private ReverseMethod() {}

    static Bytes encode(ReverseFrame.Builder frame) {
        return Bytes.wrap(frame.build().toByteArray());
    }

    static Bytes encodeMessage(InputStream message) {
        try {
            return encode(ReverseFrame.newBuilder().setMessage(ByteString.readFrom(message)));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible); // the stream is in memory
        }
    }

    /** Empty if the frame is malformed. */
    static Optional<ReverseFrame> decode(Bytes frame) {
        try {
            return Optional.of(ReverseFrame.parseFrom(frame.toByteBuffer()));
        } catch (InvalidProtocolBufferException malformed) {
            return Optional.empty();
        }
    }

    /** The peer protocol has only text headers, each with one value. */
    static Map<String, String> toMap(Metadata metadata) {
        Map<String, String> map = new TreeMap<>();
        metadata.keys().forEach(name -> map.put(name, metadata.get(PeerHeaders.key(name))));
        return map;
    }

    /** Skips names that are not those of the peer protocol, because gRPC throws on invalid ones. */
    static Metadata toMetadata(Map<String, String> map) {
        Metadata metadata = new Metadata();
        map.forEach((name, value) -> {
            if (name.matches("kvorum-[a-z-]+") && !name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
                metadata.put(PeerHeaders.key(name), value);
            }
        });
        return metadata;
    }
}

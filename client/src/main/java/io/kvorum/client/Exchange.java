package io.kvorum.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import io.kvorum.client.http2.Http2Stream;
import java.io.IOException;
import java.io.InputStream;

/** A unary call to one member: one request and one response. */
final class Exchange {
    private static final int BUFFERED_BYTES = 1 << 20;

    /** Decodes a response while it arrives. */
    interface Reader<A> {
        A read(InputStream message, int length) throws IOException;
    }

    private Exchange() {}

    /** Reads the only response and the status after it. */
    static <A> A answer(Http2Stream stream, Deadline deadline, int largest, Reader<A> reader) {
        Http2Stream.Body body = stream.nextBody(deadline, largest);
        if (body != null) {
            try {
                A response = reader.read(body, body.remaining());
                body.skipNBytes(body.remaining());
                if (stream.nextBody(deadline, largest) == null) {
                    return response;
                }
            } catch (IOException malformed) {
                throw malformed(malformed);
            }
        }
        throw notOneResponse(body == null);
    }

    /** The same for a stream that has been {@linkplain Http2Stream#poll polled}. */
    static byte[] polledAnswer(Http2Stream stream, Deadline deadline, int largest) {
        byte[] message = stream.next(deadline, largest);
        if (message == null || stream.next(deadline, largest) != null) {
            throw notOneResponse(message == null);
        }
        return message;
    }

    private static EtcdException notOneResponse(boolean none) {
        String text = none ? "the server sent no response" : "the server sent more than one response";
        return new EtcdException(StatusCode.INTERNAL, text, Retry.UNKNOWN_OUTCOME, null);
    }

    /** Parses a large message while it arrives, so that its bytes are not held beside the result. */
    static <A> Reader<A> reader(Parser<A> parser) {
        return new Reader<>() {
            @Override
            public A read(InputStream message, int length) throws IOException {
                if (length > BUFFERED_BYTES) {
                    return parser.parseFrom(message);
                }
                byte[] bytes = new byte[length];
                message.readNBytes(bytes, 0, length);
                return parser.parseFrom(bytes);
            }
        };
    }

    static <A> A parsed(byte[] answer, Parser<A> parser) {
        try {
            return parser.parseFrom(answer);
        } catch (InvalidProtocolBufferException malformed) {
            throw malformed(malformed);
        }
    }

    private static EtcdException malformed(IOException cause) {
        return new EtcdException(
                StatusCode.INTERNAL,
                "cannot parse the server's response: " + cause.getMessage(),
                Retry.UNKNOWN_OUTCOME,
                cause);
    }
}

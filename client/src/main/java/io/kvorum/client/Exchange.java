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
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One request to one member, and its response. It probes the member while the response is late, so that other calls can avoid a silent
 * member. The polling methods never block: they return null after telling the source's {@link Waiter} what to wait for. Not thread-safe.
 */
final class Exchange implements AutoCloseable {
    private static final int BUFFERED_BYTES = 1 << 20;
    private static final long PROBE_INTERVAL_MIN = 50_000_000;
    private static final long PROBE_INTERVAL_MAX = 500_000_000;

    /** Decodes a response while it arrives. */
    interface Reader<A> {
        A read(InputStream message, int length) throws IOException;
    }

    private final StreamSource source;
    private final Deadline deadline;
    private final String method;
    private final Map<String, String> metadata;
    private final byte[] request;
    private final boolean probes;
    private final @Nullable LateReads late;
    private @Nullable Http2Stream stream;
    private int sent;
    private @Nullable Deadline nextProbe;

    /** The stream to take the result from, which may be that of an earlier attempt. */
    private @Nullable Http2Stream responding;

    /**
     * @param request {@linkplain Http2Stream#framed framed}
     * @param probes false for a call that may take any time
     * @param late the earlier attempts of a read, to which this one is added after its share of the time; null for a write
     */
    Exchange(
            StreamSource source,
            String method,
            Map<String, String> metadata,
            byte[] request,
            boolean probes,
            @Nullable LateReads late) {
        this.source = source;
        this.deadline = source.deadline;
        this.method = method;
        this.metadata = metadata;
        this.request = request;
        this.probes = probes;
        this.late = late;
    }

    /**
     * Sends the request, and returns the stream whose response has begun, or whose time is over.
     *
     * @throws EtcdException if the request cannot be sent, or a read should be tried on another member as well
     */
    @Nullable
    Http2Stream poll() {
        if (stream == null) {
            stream = source.open(method, metadata, deadline);
            if (stream == null) {
                return null;
            }
            stream.onChange(source.waiter);
        }
        sent = stream.trySend(request, sent, true);
        if (sent < request.length) {
            source.waitFor(null, deadline);
        } else if (responding == null) {
            responding = stream.isReadable() || deadline.passed() ? stream : pollLate(stream);
        }
        return responding;
    }

    private @Nullable Http2Stream pollLate(Http2Stream silent) {
        Http2Stream earlier = late == null ? null : late.takeResponding(source.waiter);
        if (earlier == null && (nextProbe == null || nextProbe.passed())) {
            if (nextProbe != null && late != null && source.share.passed()) {
                late.add(silent);
                throw Deadline.exceeded(null);
            } else if (nextProbe != null && probes) {
                source.pool.member.probe();
            }
            long nanos = Math.max(PROBE_INTERVAL_MIN, Math.min(PROBE_INTERVAL_MAX, source.share.left() / 4));
            nextProbe = probes ? deadline.orIn(Duration.ofNanos(nanos)) : deadline;
        }
        source.waiter.waitFor(null, Objects.requireNonNullElse(nextProbe, deadline));
        return earlier;
    }

    /** Returns the only response, once the status after it has arrived. */
    byte @Nullable [] pollMessage(int largest) {
        Http2Stream from = poll();
        if (from == null) {
            return null;
        }
        if (!from.pollToEnd(largest) && !deadline.passed()) {
            source.waiter.waitFor(null, deadline);
            return null;
        }
        byte[] message = from.next(deadline, largest);
        if (message == null || from.next(deadline, largest) != null) {
            throw notOneResponse(message == null);
        }
        return message;
    }

    /** Whether the result has come from this attempt, and not from an earlier one. */
    boolean wasAnswered() {
        return responding == stream;
    }

    boolean hasHeader(String name) {
        return responding != null && responding.header(name) != null;
    }

    /** Cancels the request, unless it is a late read. */
    @Override
    public void close() {
        if (responding != null && responding != stream) {
            responding.close();
        }
        if (stream != null && (late == null || !late.contains(stream))) {
            stream.close();
        }
    }

    /** Blocks until it has read the only response and the status after it. */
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

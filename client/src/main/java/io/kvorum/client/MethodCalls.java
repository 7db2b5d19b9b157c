package io.kvorum.client;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.kvorum.client.http2.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Calls by gRPC method name, such as {@code etcdserverpb.KV/Range}, for programs that forward requests or need the raw streams.
 * A failed call throws {@link io.kvorum.client.error.EtcdException}. Thread-safe.
 */
public final class MethodCalls {
    /**
     * Decodes a response while it arrives, for one that may not fit in memory. It runs on the calling thread, once for each attempt of the
     * call, so each run must discard what an earlier one has collected.
     *
     * @param <A> the result
     */
    @FunctionalInterface
    public interface ResponseReader<A> {
        /**
         * Reads the message to its end. Exceptions thrown by the stream must pass through.
         *
         * @param message the serialized response
         * @param length its size in bytes, as the server has announced it
         * @throws IOException if the message is malformed
         */
        A read(InputStream message, int length) throws IOException;
    }

    private final Calls calls;

    MethodCalls(Calls calls) {
        this.calls = calls;
    }

    /** Makes a read-only call, which is retried if its response is lost. */
    public <A> A read(String method, MessageLite request, Parser<A> answers) {
        return calls.read(method, request, answers);
    }

    /** Like {@link #read}, but passes the response to a reader while it arrives, so that it need not fit in memory. */
    public <A> A readIncrementally(String method, MessageLite request, ResponseReader<A> reader) {
        return calls.read(method, request, new Exchange.Reader<>() {
            @Override
            public A read(InputStream message, int length) throws IOException {
                return reader.read(message, length);
            }
        });
    }

    /** Makes a call that may change state. It is retried only if it is known to have had no effect. */
    public <A> A change(String method, MessageLite request, Parser<A> answers) {
        return calls.change(method, request, answers);
    }

    /** The asynchronous form of {@link #read}. */
    public <A> CompletableFuture<A> readAsync(String method, MessageLite request, Parser<A> answers) {
        return calls.async(method, request, answers, Repeat.ALWAYS);
    }

    /** The asynchronous form of {@link #change}. */
    public <A> CompletableFuture<A> changeAsync(String method, MessageLite request, Parser<A> answers) {
        return calls.async(method, request, answers, Repeat.NEVER);
    }

    /** Starts a server-streaming call. */
    public <A> AnswerStream<A> stream(String method, MessageLite request, Parser<A> answers) {
        return calls.stream(method, request, answers);
    }

    /** Starts a server-streaming call with further gRPC metadata, whose names are in lower case. */
    public <A> AnswerStream<A> stream(
            String method, MessageLite request, Parser<A> answers, Map<String, String> metadata) {
        return calls.stream(method, request, answers, Map.copyOf(metadata));
    }

    /** Starts a bidirectional streaming call. The member ends it if it loses its leader. */
    public <A> Conversation<A> converse(String method, Parser<A> answers) {
        return new Conversation<>(
                calls,
                calls.open(method, Calls.REQUIRE_LEADER, calls.limit(), Deadline.NEVER, calls.attempts()),
                answers);
    }
}

package io.kvorum.benchmarks.growth;

import com.google.common.base.Preconditions;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor.MethodType;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.RawCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Ten bidirectional streams of one method, whose responses arrive in one queue. They end with their session. One thread. */
final class Streams<T> {
    private static final int STREAMS = 10;

    private final String method;
    private final List<ClientCall<byte[], byte[]>> calls = new ArrayList<>();
    private final BlockingQueue<Supplier<T>> responses = new LinkedBlockingQueue<>();

    Streams(Session session, String method, Parser<T> parser) {
        this.method = method;
        for (int i = 0; i < STREAMS; i++) {
            calls.add(RawCalls.stream(
                    session.client(i).channel(),
                    RawCalls.method(method, MethodType.BIDI_STREAMING, true),
                    response -> responses.add(() -> BlockingClient.parse(method, response, parser)),
                    status -> responses.add(() -> {
                        throw new IllegalStateException("a stream of " + method + " has ended: " + status);
                    })));
        }
    }

    /** Requests with the same number use the same stream. */
    void send(int number, Message request) {
        calls.get(number % STREAMS).sendMessage(request.toByteArray());
    }

    T take() throws InterruptedException {
        Supplier<T> response = responses.poll(Session.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        Preconditions.checkState(response != null, "no response of %s within %s s", method, Session.TIMEOUT_SECONDS);
        return response.get();
    }
}

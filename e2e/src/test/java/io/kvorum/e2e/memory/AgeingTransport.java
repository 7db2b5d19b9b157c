package io.kvorum.e2e.memory;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.e2e.fixtures.RawCall;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Calls any RPC of one member, and ends the call in a chosen way. */
sealed interface AgeingTransport {
    /** The streams that end only when their client leaves. */
    Set<String> ENDLESS = Set.of("Watch", "LeaseKeepAlive", "Observe");

    Duration LIMIT = Duration.ofSeconds(60);

    /** How long a client waits before it interrupts a call. */
    int BRIEF_MILLISECONDS = 3;

    enum Ending {
        /** The client waits for the end, or for the first response of an endless stream. */
        COMPLETION,
        CANCELLATION,
        DEADLINE,
        LOST_CONNECTION
    }

    /**
     * Returns "OK" or the error if the ending is {@link Ending#COMPLETION}.
     *
     * @param token empty for none
     */
    String call(Rpc<?, ?, ?> rpc, Message request, String token, Ending ending);

    default boolean serves(Rpc<?, ?, ?> rpc) {
        return true;
    }

    /** gRPC, on a connection that outlives the calls unless they lose it. */
    record Grpc(String endpoint, GrpcClient client) implements AgeingTransport {
        @Override
        public String call(Rpc<?, ?, ?> rpc, Message request, String token, Ending ending) {
            if (ending != Ending.LOST_CONNECTION) {
                return call(client, rpc, request, token, ending);
            }
            try (GrpcClient own = new GrpcClient(endpoint)) {
                own.get("connects");
                return call(own, rpc, request, token, ending);
            }
        }

        private static String call(GrpcClient client, Rpc<?, ?, ?> rpc, Message request, String token, Ending ending) {
            String method =
                    rpc.method().getService().getFullName() + "/" + rpc.method().getName();
            CompletableFuture<String> first = new CompletableFuture<>();
            long limit = ending == Ending.DEADLINE ? BRIEF_MILLISECONDS : LIMIT.toMillis();
            RawCall call = new RawCall(
                    client.channel(),
                    method,
                    CallOptions.DEFAULT.withDeadlineAfter(limit, TimeUnit.MILLISECONDS),
                    token,
                    response -> first.complete("OK"));
            call.send(
                    request,
                    ending == Ending.COMPLETION ? Integer.MAX_VALUE : 1,
                    !rpc.method().isClientStreaming());
            CompletableFuture<String> end = call.end().thenApply(status -> status.isOk() ? "OK" : status.toString());
            if (ending == Ending.DEADLINE) {
                return end.join();
            }
            if (ending == Ending.COMPLETION && !ENDLESS.contains(rpc.method().getName())) {
                return end.join();
            }
            if (ending != Ending.COMPLETION) {
                first.completeOnTimeout("", BRIEF_MILLISECONDS, TimeUnit.MILLISECONDS);
            }
            String outcome = first.applyToEither(end, text -> text).join();
            if (ending != Ending.LOST_CONNECTION) {
                call.cancel();
            }
            return outcome;
        }
    }

    /** The JSON gateway, with one connection for each call. A client cancels by closing it, and loses it with a reset. */
    record Json(String endpoint) implements AgeingTransport {
        @Override
        public boolean serves(Rpc<?, ?, ?> rpc) {
            return !rpc.paths().isEmpty();
        }

        @Override
        public String call(Rpc<?, ?, ?> rpc, Message request, String token, Ending ending) {
            URI uri = URI.create(endpoint);
            try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
                socket.setSoTimeout((int) LIMIT.toMillis());
                socket.setSoLinger(ending == Ending.LOST_CONNECTION, 0);
                socket.getOutputStream()
                        .write(message(rpc, request, token, ending).getBytes(StandardCharsets.UTF_8));
                InputStream response = socket.getInputStream();
                if (ending == Ending.CANCELLATION || ending == Ending.LOST_CONNECTION) {
                    awaitBriefly(socket);
                    return "";
                }
                boolean endless = ending == Ending.COMPLETION
                        && ENDLESS.contains(rpc.method().getName());
                String text =
                        new String(endless ? response.readNBytes(12) : response.readAllBytes(), StandardCharsets.UTF_8);
                return text.startsWith("HTTP/1.1 200") ? "OK" : text;
            } catch (IOException failure) {
                throw new UncheckedIOException(rpc.method().getName() + ", " + ending, failure);
            }
        }

        private static void awaitBriefly(Socket socket) throws IOException {
            socket.setSoTimeout(BRIEF_MILLISECONDS);
            try {
                socket.getInputStream().read();
            } catch (SocketTimeoutException stillWorking) {
                // The client leaves before the response instead of during it.
            }
        }

        private static String message(Rpc<?, ?, ?> rpc, Message request, String token, Ending ending)
                throws InvalidProtocolBufferException {
            String body = JsonFormat.printer().print(request);
            return "POST /v3/" + rpc.paths().get(0) + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n"
                    + (token.isEmpty() ? "" : "Authorization: " + token + "\r\n")
                    + (ending == Ending.DEADLINE ? "Grpc-Timeout: " + BRIEF_MILLISECONDS + "m\r\n" : "")
                    + "Content-Length: " + body.length() + "\r\n\r\n" + body;
        }
    }
}

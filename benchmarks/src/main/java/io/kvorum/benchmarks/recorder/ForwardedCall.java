package io.kvorum.benchmarks.recorder;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Relays one call between a client and the server. Each message is recorded before it is passed on, so that no effect precedes its cause
 * in the file. gRPC's context passes on the deadline and cancellation.
 */
final class ForwardedCall extends ServerCall.Listener<byte[]> {
    private final ClientCall<byte[], byte[]> server;
    private final CallRecorder.Call recorded;
    private final FlowControl requests;
    private final FlowControl responses;

    ForwardedCall(ServerCall<byte[], byte[]> client, Metadata headers, Channel channel, CallRecorder.Call recorded) {
        this.recorded = recorded;
        server = channel.newCall(client.getMethodDescriptor(), CallOptions.DEFAULT);
        requests = new FlowControl(server::isReady, () -> client.request(1));
        responses = new FlowControl(client::isReady, () -> server.request(1));
        server.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata responseHeaders) {
                        client.sendHeaders(responseHeaders);
                    }

                    @Override
                    public void onMessage(byte[] message) {
                        recorded.response(message);
                        client.sendMessage(message);
                        responses.sent();
                    }

                    @Override
                    public void onReady() {
                        requests.resume();
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        recorded.close(status);
                        client.close(status, trailers);
                    }
                },
                headers);
        server.request(1);
        client.request(1);
    }

    @Override
    public void onMessage(byte[] message) {
        recorded.request(message);
        server.sendMessage(message);
        requests.sent();
    }

    @Override
    public void onHalfClose() {
        server.halfClose();
    }

    @Override
    public void onCancel() {
        server.cancel("cancelled by the client", null);
    }

    @Override
    public void onReady() {
        responses.resume();
    }

    /** Reads the next message only when its receiver can take it, so that a slow reader does not fill the proxy's heap. */
    private static final class FlowControl {
        private final BooleanSupplier receiverReady;
        private final Runnable readNext;
        private final AtomicBoolean paused = new AtomicBoolean();

        FlowControl(BooleanSupplier receiverReady, Runnable readNext) {
            this.receiverReady = receiverReady;
            this.readNext = readNext;
        }

        void sent() {
            paused.set(true);
            resume();
        }

        void resume() {
            if (receiverReady.getAsBoolean() && paused.compareAndSet(true, false)) {
                readNext.run();
            }
        }
    }
}

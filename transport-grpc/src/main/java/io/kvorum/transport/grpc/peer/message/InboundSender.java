package io.kvorum.transport.grpc.peer.message;

import io.grpc.ServerCall;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.runtime.Metrics.Counter;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.transport.grpc.peer.handshake.GuardedCall;
import io.kvorum.transport.grpc.peer.message.InboundBatch.InboundMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Hands on what one member sends with one urgency, one message at a time. A new stream of the member takes the place of
 * the old one, of whose end this side may not have heard; what the old one still holds is dropped.
 */
final class InboundSender {
    private static final int PING_BYTES_MAX = 64;

    private final MemberId from;
    private final Function<Bytes, PeerReceiver> receivers;
    private final NodeRuntime runtime;
    private final Counter receivedBytes;
    /** Messages whom nobody hears here, or that cannot be read. */
    private final Counter failures;

    /** At most one direct and one reverse stream. */
    private final List<Stream> current = new ArrayList<>();

    InboundSender(MemberId from, Function<Bytes, PeerReceiver> receivers, NodeRuntime runtime) {
        this.from = from;
        this.receivers = receivers;
        this.runtime = runtime;
        this.receivedBytes = runtime.metrics()
                .counter(
                        "etcd_network_peer_received_bytes_total",
                        "Bytes in the messages from a peer.",
                        "From",
                        from.toString());
        this.failures = runtime.metrics()
                .counter(
                        "etcd_network_peer_received_failures_total",
                        "Messages from a peer that were malformed or could not be delivered.",
                        "From",
                        from.toString());
    }

    synchronized ServerCall.Listener<InboundBatch> take(GuardedCall call, boolean reverse) {
        current.stream().filter(stream -> stream.reverse == reverse).findAny().ifPresent(this::dismiss);
        Stream stream = new Stream(call, reverse);
        current.add(stream);
        return stream;
    }

    synchronized boolean isOpen() {
        return !current.isEmpty();
    }

    /** Ends the streams; nothing of them is handed on after the return. */
    synchronized void dismiss() {
        List.copyOf(current).forEach(this::dismiss);
    }

    private void dismiss(Stream stream) {
        stream.call.abort("the connection was replaced by a newer one, or its member was removed");
        current.remove(stream);
    }

    private synchronized void deliver(Stream stream, InboundBatch batch) {
        if (!current.contains(stream)) {
            return;
        }
        receivedBytes.add(batch.encodedBytes());
        for (InboundMessage message : batch.messages()) {
            deliver(stream, message);
        }
        if (batch.malformed()) {
            failures.increment();
            dismiss(stream);
        }
    }

    private void deliver(Stream stream, InboundMessage message) {
        if (message.channel().isEmpty()) {
            answerPing(stream, message.content());
            return;
        }
        PeerReceiver receiver = receivers.apply(message.channel());
        if (receiver == null) {
            failures.increment();
            return;
        }
        try {
            receiver.onMessage(from, message.content());
        } catch (RuntimeException defect) {
            runtime.halt("a receiver of peer messages failed", defect);
        }
    }

    /** Who does not read the answers gets none: they would wait in memory. */
    private static void answerPing(Stream stream, Bytes ping) {
        if (ping.length() <= PING_BYTES_MAX && stream.call.isReady()) {
            stream.call.send(ping);
        }
    }

    private synchronized void ended(Stream stream) {
        stream.call.cancelled();
        current.remove(stream);
    }

    private final class Stream extends ServerCall.Listener<InboundBatch> {
        private final GuardedCall call;

        private final boolean reverse;

        Stream(GuardedCall call, boolean reverse) {
            this.reverse = reverse;
            this.call = call;
        }

        @Override
        public void onMessage(InboundBatch batch) {
            deliver(this, batch);
        }

        @Override
        public void onHalfClose() {
            call.complete();
        }

        @Override
        public void onCancel() {
            ended(this);
        }

        @Override
        public void onComplete() {
            ended(this);
        }
    }
}

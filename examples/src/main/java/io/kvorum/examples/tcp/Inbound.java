package io.kvorum.examples.tcp;

import io.kvorum.examples.tcp.Hello.Kind;
import io.kvorum.examples.tcp.Hello.Verdict;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.peer.OpenChannel;
import io.kvorum.spi.peer.PeerReceiver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Serves the connections that other members open. The lock lets a receiver see one call at a time (PEER-9). */
record Inbound(Peers peers, Sockets sockets, Function<String, PeerReceiver> receivers, Object lock)
        implements Sockets.Handler {
    @Override
    public void serve(Connection connection) throws IOException {
        Hello hello = Hello.read(connection.in);
        Verdict verdict = peers.admit(hello);
        boolean open =
                verdict == Verdict.MEMBERS_ONLY && hello.kind() == Kind.CALL && OpenChannel.isOpen(hello.channel());
        connection.out.writeUTF((open ? Verdict.ACCEPTED : verdict).name());
        connection.out.flush();
        if (open) {
            respond(connection, hello.channel(), Optional.empty());
        } else if (verdict == Verdict.ACCEPTED) {
            switch (hello.kind()) {
                case MESSAGES -> receiveMessages(connection, hello);
                case CALL -> respond(connection, hello.channel(), Optional.of(hello.senderId()));
                case SNAPSHOT -> receiveSnapshot(connection, hello);
            }
        }
    }

    private void receiveMessages(Connection connection, Hello hello) throws IOException {
        while (true) {
            String channel = connection.in.readUTF();
            if (peers.admit(hello) != Verdict.ACCEPTED) {
                return;
            } else if (channel.equals(Link.PING)) {
                connection.closeAfter(sockets.timeout().multipliedBy(2).plusSeconds(1));
                connection.out.writeByte(0);
                connection.out.flush();
            } else {
                Bytes message = connection.read();
                synchronized (lock) {
                    receivers.apply(channel).onMessage(hello.senderId(), message);
                }
            }
        }
    }

    private void respond(Connection connection, String channel, Optional<MemberId> from) throws IOException {
        long timeout = connection.in.readLong();
        Bytes request = connection.read();
        connection.closeAfter(Duration.ofMillis(timeout));
        CompletableFuture<Bytes> response;
        synchronized (lock) {
            response = receivers.apply(channel).onCall(from, request).toCompletableFuture();
        }
        if (connection.confirm(response)) {
            connection.write(List.of(response.join()));
            connection.out.flush();
        }
    }

    /** PEER-5: TCP slows the sender while the sink is busy. An empty frame ends the snapshot; the end of the connection does not. */
    private void receiveSnapshot(Connection connection, Hello hello) throws IOException {
        Bytes head = connection.read();
        connection.closeAfter(TcpTransport.SNAPSHOT_STEP);
        CompletableFuture<SnapshotSink> offer;
        synchronized (lock) {
            offer = receivers
                    .apply(hello.channel())
                    .onSnapshot(hello.senderId(), head)
                    .toCompletableFuture();
        }
        if (connection.confirm(offer)) {
            SnapshotSink sink = offer.join();
            connection.out.writeLong(sink.received());
            connection.out.flush();
            for (Bytes chunk = connection.read(); !chunk.isEmpty(); chunk = connection.read()) {
                connection.closeAfter(TcpTransport.SNAPSHOT_STEP);
                sink.write(chunk.toByteBuffer());
            }
            connection.confirm(sink.seal());
        }
    }
}

package io.kvorum.transport.grpc.peer.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.kvorum.spi.MemberId;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.ThreadedRuntime;
import io.netty.channel.EventLoop;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A connection that was ended still has work to do, and needs its thread for it. */
final class EndedConnectionsTest {
    private static final int BYTES = 1 << 20;

    private final ThreadedRuntime runtime = new ThreadedRuntime(Path.of("unused"));

    @AfterEach
    void closeRuntime() {
        runtime.close();
    }

    @Test
    void whoClosesAllWaitsForThoseThatWereEndedBefore() throws Exception {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PeerEventLoops loops = new PeerEventLoops(2)) {
            PeerConnections connections = connections(loops);
            EventLoop loop = loops.next();
            ManagedChannel connection =
                    connections.open(PeerAddress.of("http://127.0.0.1:" + other.getLocalPort()), loop);
            connection.getState(true);
            try (Socket accepted = other.accept()) {
                assertThat(accepted.isConnected()).isTrue();
                CompletableFuture<Void> busy = new CompletableFuture<>();
                loop.execute(busy::join);
                connections.end(connection);
                CompletableFuture<Boolean> ended = new CompletableFuture<>();
                Thread closing = new Thread(() -> {
                    connections.close();
                    ended.complete(connection.isTerminated());
                });
                closing.start();
                while (closing.getState() == Thread.State.RUNNABLE) {
                    Thread.onSpinWait();
                }
                busy.complete(null);
                assertThat(ended.get(60, TimeUnit.SECONDS)).isTrue();
            }
        }
    }

    @Test
    void aConnectionThatIsOpenedTooLateEndsAtOnce() {
        try (PeerEventLoops loops = new PeerEventLoops(2)) {
            PeerConnections connections = connections(loops);
            connections.close();
            assertThat(connections
                            .open(PeerAddress.of("http://127.0.0.1:1"), loops.next())
                            .isShutdown())
                    .isTrue();
        }
    }

    private PeerConnections connections(PeerEventLoops loops) {
        FixedPeerContext context = new FixedPeerContext(runtime, new MemberId(1), 1, "raft", List.of());
        return new PeerConnections(
                new PeerSettings(BYTES, BYTES, BYTES, BYTES),
                loops,
                new PeerSecurity(context),
                new OwnAddress(context),
                usual -> usual);
    }
}

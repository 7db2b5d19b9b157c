package io.kvorum.transport.grpc.peer.connection;

import io.grpc.ManagedChannel;
import io.kvorum.transport.grpc.peer.wire.PeerMethod;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Makes connections to other members and ends those that are left when the transport ends. Any thread. */
public final class PeerConnections implements AutoCloseable {
    /** Room for large messages without waiting for the other side's round trips. */
    static final int WINDOW_BYTES = 4 * 1024 * 1024;

    /** Bytes per system call under load. With Netty's default of 64 KiB, a snapshot takes four times as many passes through the pipeline. */
    static final int SOCKET_IO_BYTES = 256 * 1024;

    /** Handshakes are small. */
    static final int METADATA_BYTES_MAX = 16 * 1024;

    /** Idle time after which the other side is asked whether it still lives. */
    static final long KEEP_ALIVE_SECONDS = 10;

    static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final long CLOSE_SECONDS = 5;

    private final PeerSettings settings;
    private final PeerEventLoops loops;
    private final PeerSecurity security;
    private final OwnAddress ownAddress;
    private final UnaryOperator<Duration> timeouts;

    /** Those that have not come to their end, among them some that {@link #end} was called for. */
    private final Set<ManagedChannel> open = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    PeerConnections(
            PeerSettings settings,
            PeerEventLoops loops,
            PeerSecurity security,
            OwnAddress ownAddress,
            UnaryOperator<Duration> timeouts) {
        this.timeouts = timeouts;
        this.settings = settings;
        this.loops = loops;
        this.security = security;
        this.ownAddress = ownAddress;
    }

    /** A connection of its own, made when it is used first; all that concerns it runs on {@code loop}. */
    public ManagedChannel open(PeerAddress address, EventLoop loop) {
        ManagedChannel connection = security.connection(address)
                .eventLoopGroup(loop)
                .channelType(loops.connectionType())
                .executor(loop)
                .localSocketPicker(ownAddress)
                .disableRetry()
                .disableServiceConfigLookUp()
                // Members talk directly, whatever proxy the process may have for other purposes.
                .proxyDetector(target -> null)
                .decompressorRegistry(PeerMethod.UNCOMPRESSED)
                .maxInboundMessageSize(settings.messageBytesMax())
                .maxInboundMetadataSize(METADATA_BYTES_MAX)
                .flowControlWindow(WINDOW_BYTES)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(timeouts.apply(KEEP_ALIVE_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        timeouts.apply(CONNECT_TIMEOUT).toMillis())
                .withOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(SOCKET_IO_BYTES, 2 * SOCKET_IO_BYTES))
                .userAgent("kvorum-peer")
                .build();
        open.removeIf(ManagedChannel::isTerminated);
        open.add(connection);
        if (closed) {
            connection.shutdownNow();
        }
        return connection;
    }

    /** Ends a connection at once; what is under way on it fails. */
    public void end(ManagedChannel connection) {
        connection.shutdownNow();
    }

    /**
     * Ends all connections; waits a few seconds for them, and for those that were ended a moment ago. They need their threads
     * for it: without these, Netty would log each with a stack trace.
     */
    @Override
    public void close() {
        closed = true;
        open.forEach(ManagedChannel::shutdownNow);
        try {
            for (ManagedChannel connection : open) {
                connection.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        open.clear();
    }
}

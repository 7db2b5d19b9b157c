package io.kvorum.transport.netty;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.net.SocketOption;
import java.nio.channels.SocketChannel;
import java.util.Set;

/**
 * Probes idle client connections as often as etcd does. The system's default of two hours would let a firewall forget the connection of a
 * quiet watch, and its client would get neither events nor an error.
 */
final class TcpKeepAlive {
    private static final int SECONDS = 30;

    /** By name, because their class is in the module {@code jdk.net}, which an application may lack. */
    private static final Set<String> JDK_OPTIONS = Set.of("TCP_KEEPIDLE", "TCP_KEEPINTERVAL");

    private TcpKeepAlive() {}

    @SuppressWarnings("unchecked") // both options take a number of seconds
    static void configure(ServerBootstrap bootstrap, boolean epoll) {
        bootstrap.childOption(ChannelOption.SO_KEEPALIVE, true);
        if (epoll) {
            bootstrap.childOption(EpollChannelOption.TCP_KEEPIDLE, SECONDS);
            bootstrap.childOption(EpollChannelOption.TCP_KEEPINTVL, SECONDS);
            return;
        }
        for (SocketOption<?> option : supportedOptions()) {
            if (JDK_OPTIONS.contains(option.name())) {
                bootstrap.childOption(NioChannelOption.of((SocketOption<Integer>) option), SECONDS);
            }
        }
    }

    private static Set<SocketOption<?>> supportedOptions() {
        try (SocketChannel probe = SocketChannel.open()) {
            return probe.supportedOptions();
        } catch (IOException noSocket) {
            // The listener then fails to open its own socket, and reports that.
            return Set.of();
        }
    }
}

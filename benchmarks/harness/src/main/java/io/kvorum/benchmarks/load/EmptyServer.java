package io.kvorum.benchmarks.load;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.InetSocketAddress;
import java.util.List;

/**
 * A server that answers puts and gets with constant bytes and does nothing else: what gRPC-Java itself costs, measured in
 * the same run as the servers it is compared with.
 */
public final class EmptyServer {
    private EmptyServer() {}

    /** The command that starts one; {@code {port}} in it stands for its port. */
    public static List<String> command() {
        return List.of(
                ProcessHandle.current().info().command().orElse("java"),
                "-XX:+UseParallelGC",
                "-Xmx1g",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                EmptyServer.class.getName(),
                "{port}");
    }

    /** Listens on the port given as the only argument, until it is ended. */
    public static void main(String[] arguments) throws Exception {
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[0])))
                .directExecutor()
                .bossEventLoopGroup(LoadConnections.eventLoops(1))
                .workerEventLoopGroup(
                        LoadConnections.eventLoops(Runtime.getRuntime().availableProcessors()))
                .channelType(Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .addService(ServerServiceDefinition.builder("etcdserverpb.KV")
                        .addMethod(RawCalls.PUT, EmptyServer::answer)
                        .addMethod(RawCalls.RANGE, EmptyServer::answer)
                        .build())
                .build()
                .start()
                .awaitTermination();
    }

    private static ServerCall.Listener<byte[]> answer(ServerCall<byte[], byte[]> call, Metadata headers) {
        call.request(2);
        return new ServerCall.Listener<>() {
            @Override
            public void onHalfClose() {
                call.sendHeaders(new Metadata());
                // As long as a put's real answer: a header with two ids, a revision and a term.
                call.sendMessage(new byte[28]);
                call.close(Status.OK, new Metadata());
            }
        };
    }
}

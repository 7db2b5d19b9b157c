package io.kvorum.transport.grpc;

import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.Endpoint.Traffic;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.transport.grpc.connection.ArrivedConnections;
import io.kvorum.transport.grpc.connection.Http2Protocol;
import io.kvorum.transport.grpc.http2.ConnectionRules;
import io.kvorum.transport.grpc.http2.GrpcConnections;
import io.kvorum.transport.grpc.wire.ServedMethod;
import io.kvorum.transport.netty.ClientListener;
import io.kvorum.transport.netty.ProtocolGate;
import io.kvorum.transport.netty.socket.HeapBuffers;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The client transports {@code grpc} and {@code grpc-direct}. The sockets belong to the listener that all transports share; connections
 * that are known to speak HTTP/2 go to grpc-java's server or to {@link GrpcConnections}.
 */
final class GrpcClientTransport implements ClientTransport {
    /** Room for a large request on a connection without waiting for the client's round trips. */
    private static final int WINDOW_BYTES = 2 * 1024 * 1024;

    private final Http2Stack stack;
    private final GrpcSettings settings;
    private final ClientListener listener;
    private final CallEnvironment environment;
    private final Http2Protocol protocol;
    private final ProtocolGate gate;
    private @Nullable Server server;
    private @Nullable GrpcConnections connections;

    GrpcClientTransport(
            Http2Stack stack,
            GrpcSettings settings,
            ClientListener listener,
            NodeRuntime runtime,
            int messageBytesMax) {
        this.stack = stack;
        this.settings = settings;
        this.listener = listener;
        this.environment = CallEnvironment.of(
                listener.eventLoops(),
                runtime,
                settings.metrics() == GrpcSettings.MetricsDetail.EXTENSIVE,
                messageBytesMax);
        this.protocol = new Http2Protocol(
                environment.connections(), listener.httpRequests(), environment.memory(), environment.clock());
        this.gate = listener.register(protocol, Traffic.GRPC);
    }

    @Override
    public void bind() {
        listener.bind();
    }

    @Override
    public List<String> boundUrls() {
        return listener.boundUrls();
    }

    @Override
    public boolean countsCalls() {
        return true;
    }

    @Override
    public void serve(Services services) {
        HealthService health = new HealthService(services);
        List<ServedMethod<?, ?>> methods = new ServerMethods(environment).of(services, health);
        if (stack == Http2Stack.GRPC_JAVA) {
            server = startLibrary(methods);
        } else {
            connections = new GrpcConnections(methods, listener.httpRequests(), rules());
            protocol.serveDirectly(connections::serve);
        }
        gate.open();
    }

    private Server startLibrary(List<ServedMethod<?, ?>> methods) {
        try {
            return builder(LibraryServices.of(methods, environment.connections()))
                    .build()
                    .start();
        } catch (IOException cause) {
            throw new ComponentException("cannot start the gRPC server: " + cause.getMessage(), cause);
        }
    }

    private ConnectionRules rules() {
        return new ConnectionRules(
                environment.clock(),
                environment.memory(),
                GrpcCall.METADATA_BYTES_MAX,
                settings.concurrentStreamsMax(),
                settings.keepAliveMinTime(),
                settings.keepAliveInterval(),
                settings.keepAliveTimeout());
    }

    private NettyServerBuilder builder(List<ServerServiceDefinition> definitions) {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(Http2Protocol.ADDRESS)
                .channelFactory(protocol::newServerChannel)
                .bossEventLoopGroup(listener.eventLoops().group())
                .workerEventLoopGroup(
                        new ArrivedConnections(listener.eventLoops().group()))
                .directExecutor()
                // One more than is allowed: whoever unfolds a compressed message sees that it is too long.
                .maxInboundMessageSize(environment.requestBytesMax() + 1)
                .maxInboundMetadataSize(GrpcCall.METADATA_BYTES_MAX)
                .flowControlWindow(WINDOW_BYTES)
                .maxConcurrentCallsPerConnection(settings.concurrentStreamsMax())
                // No maxRstFramesPerWindow: it also counts resets that end streams normally. See AbuseLimits.
                .permitKeepAliveTime(settings.keepAliveMinTime().toNanos(), TimeUnit.NANOSECONDS)
                .permitKeepAliveWithoutCalls(false);
        HeapBuffers.allocator().ifPresent(heap -> builder.withChildOption(ChannelOption.ALLOCATOR, heap));
        if (!settings.keepAliveInterval().isZero()) {
            builder.keepAliveTime(settings.keepAliveInterval().toNanos(), TimeUnit.NANOSECONDS)
                    .keepAliveTimeout(settings.keepAliveTimeout().toNanos(), TimeUnit.NANOSECONDS);
        }
        Map<String, ServerServiceDefinition> known = new HashMap<>();
        definitions.forEach(definition -> {
            builder.addService(definition);
            known.put(definition.getServiceDescriptor().getName(), definition);
        });
        if (settings.reflection()) {
            builder.addService(ServerInterceptors.intercept(
                    ProtoReflectionServiceV1.newInstance(), new ReflectionLimit(environment.connections())));
        }
        return builder.fallbackHandlerRegistry(new UnknownMethods(known));
    }

    @Override
    public void drain(Duration limit) {
        listener.stopAccepting();
        protocol.gracefulClose().begin(limit);
        if (server != null) {
            server.shutdown();
        }
        environment.streams().stop();
        try {
            if (connections != null) {
                connections.drain(limit);
            }
            if (server != null && !server.awaitTermination(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                server.shutdownNow();
            }
            protocol.gracefulClose().end();
        } catch (InterruptedException interrupted) {
            close();
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        listener.stopAccepting();
        if (connections != null) {
            connections.close();
        }
        if (server != null) {
            server.shutdownNow();
        }
        protocol.gracefulClose().end();
    }
}

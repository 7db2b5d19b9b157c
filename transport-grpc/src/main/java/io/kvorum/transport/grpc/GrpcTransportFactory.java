package io.kvorum.transport.grpc;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.transport.netty.ClientListener;
import java.util.List;

/** Creates the client transport {@code grpc} or {@code grpc-direct}. Both have the same settings. */
final class GrpcTransportFactory implements ClientTransportFactory {
    private final Http2Stack stack;

    GrpcTransportFactory(Http2Stack stack) {
        this.stack = stack;
    }

    @Override
    public String name() {
        return stack.transportName();
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return GrpcSettings.KEYS;
    }

    @Override
    public ClientTransport create(Config config, ClientTransportContext context) {
        if (context.shared(Http2Stack.class, () -> stack) != stack) {
            throw new ComponentException("--client-transports includes both grpc and grpc-direct, which serve the same"
                    + " protocol; remove one of them");
        }
        GrpcSettings settings = GrpcSettings.of(config);
        if (settings.reflection() && stack == Http2Stack.DIRECT) {
            throw new ComponentException("the client transport grpc-direct does not support --grpc-reflection;"
                    + " use grpc in --client-transports, or remove --grpc-reflection");
        }
        return new GrpcClientTransport(
                stack,
                settings,
                ClientListener.of(context),
                context.runtime(),
                context.requestBytesMax() + ClientTransportContext.MESSAGE_OVERHEAD);
    }
}

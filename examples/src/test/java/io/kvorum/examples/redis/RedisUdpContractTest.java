package io.kvorum.examples.redis;

import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.tck.client.ClientTransportContract;
import io.kvorum.tck.client.TransportClient;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The Redis example after the page's steps to a read-only transport on UDP. */
@Tag("deep")
final class RedisUdpContractTest extends ClientTransportContract {
    private final RedisContractTest generated = new RedisContractTest();

    @Override
    protected ClientTransportFactory factory() {
        return new ClientTransportFactory() {
            @Override
            public String name() {
                return "redis";
            }

            @Override
            public List<ConfigKey<?>> configKeys() {
                return List.of(RedisPlugin.URLS);
            }

            @Override
            public ClientTransport create(Config config, ClientTransportContext context) {
                return context.listenForDatagrams(config.get(RedisPlugin.URLS), UdpHandler::new);
            }
        };
    }

    @Override
    protected Config config(ClientTransportFactory factory, int port) {
        return generated.config(factory, port);
    }

    @Override
    protected KvorumException told(KvorumException error) {
        return generated.told(error);
    }

    // region page
    @Override
    protected TransportClient connect(URI url) throws IOException {
        return new UdpClient(url);
    }

    @Override
    protected boolean hasPut() {
        return false;
    }

    @Override
    protected boolean hasStreams() {
        return false;
    }

    @Override
    protected boolean hasConnections() {
        return false;
    }

    @Override
    protected int valueBytesMax() {
        return UdpHandler.VALUE_BYTES_MAX;
    }
    // endregion
}

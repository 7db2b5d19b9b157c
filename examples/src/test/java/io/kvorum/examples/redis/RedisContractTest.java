package io.kvorum.examples.redis;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.client.ClientTransportContract;
import io.kvorum.tck.client.TransportClient;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.Tag;

// region page
@Tag("slow")
final class RedisContractTest extends ClientTransportContract {
    @Override
    protected ClientTransportFactory factory() {
        return new RedisPlugin();
    }

    @Override
    protected Config config(ClientTransportFactory factory, int port) {
        return Config.builder(factory.configKeys())
                .parse(RedisPlugin.URLS, "redis://127.0.0.1:" + port)
                .build();
    }

    @Override
    protected TransportClient connect(URI url) throws IOException {
        return new RedisClient(url);
    }

    /** An error has a text, but no status. */
    @Override
    protected KvorumException told(KvorumException error) {
        return KvorumException.withText(StatusCode.UNKNOWN, error.text());
    }
}
// endregion

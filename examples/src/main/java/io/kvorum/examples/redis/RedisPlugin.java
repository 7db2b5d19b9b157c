package io.kvorum.examples.redis;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.util.List;

// region page
/** Provides a client transport for a few Redis commands. */
public final class RedisPlugin implements KvorumPlugin, ClientTransportFactory {
    static final ConfigKey<ListenUrls> URLS = ListenUrls.setting("urls", "redis", 6379);

    @Override
    public String name() {
        return "redis";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ClientTransportFactory> clientTransportFactories() {
        return List.of(this);
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(URLS);
    }

    @Override
    public ClientTransport create(Config config, ClientTransportContext context) {
        return context.listen(config.get(URLS), RedisHandler::new);
    }
}
// endregion

package io.kvorum.e2e.server;

import io.kvorum.api.rpc.Services;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.ClientTransportFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Offers the client transport {@code hanging}: it does nothing, and never comes to an end with it. */
public final class HangingPlugin implements KvorumPlugin, ClientTransportFactory, ClientTransport {
    @Override
    public String name() {
        return "hanging";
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
        return List.of();
    }

    @Override
    public ClientTransport create(Config config, ClientTransportContext context) {
        return this;
    }

    @Override
    public void bind() {}

    @Override
    public List<String> boundUrls() {
        return List.of();
    }

    @Override
    public void serve(Services services) {}

    @Override
    public void drain(Duration limit) {}

    @Override
    public void close() {
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

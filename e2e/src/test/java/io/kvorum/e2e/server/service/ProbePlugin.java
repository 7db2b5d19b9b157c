package io.kvorum.e2e.server.service;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Provides a {@link ProbeService} for one member. */
record ProbePlugin(String name, String hookPath, CompletableFuture<ProbeService> created)
        implements KvorumPlugin, ServiceFactory {
    ProbePlugin(String name, String hookPath) {
        this(name, hookPath, new CompletableFuture<>());
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<ServiceFactory> serviceFactories() {
        return List.of(this);
    }

    @Override
    public Service create(Config config, ServiceContext context) {
        created.complete(new ProbeService(context, hookPath));
        return created.join();
    }
}

package io.kvorum.examples.queue;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import java.util.List;

/** Provides the service {@code queue}. */
public final class QueuePlugin implements KvorumPlugin, ServiceFactory {
    @Override
    public String name() {
        return "queue";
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
        return new QueueService(context);
    }
}

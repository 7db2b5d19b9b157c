package io.kvorum.examples.counter;

import io.kvorum.api.Kv;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import java.util.List;

/** Provides the service {@code counter}. */
public final class CounterPlugin implements KvorumPlugin, ServiceFactory {
    @Override
    public String name() {
        return "counter";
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
        return new CounterService(context.services().find(Kv.class).orElseThrow());
    }
}

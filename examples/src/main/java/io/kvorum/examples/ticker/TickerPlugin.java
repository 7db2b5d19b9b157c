package io.kvorum.examples.ticker;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.service.Service;
import io.kvorum.spi.service.ServiceContext;
import io.kvorum.spi.service.ServiceFactory;
import java.util.List;

/** Provides the service {@code ticker}. */
public final class TickerPlugin implements KvorumPlugin, ServiceFactory {
    @Override
    public String name() {
        return "ticker";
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
        return new TickerService(context);
    }
}

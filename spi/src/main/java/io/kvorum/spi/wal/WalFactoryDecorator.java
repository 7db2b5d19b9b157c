package io.kvorum.spi.wal;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.config.SizeBound;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Delegates to another factory, as a base class for factories that modify or observe its logs. Methods added to the
 * extension point later are delegated too.
 */
public class WalFactoryDecorator implements WalFactory {
    protected final WalFactory factory;

    public WalFactoryDecorator(WalFactory factory) {
        this.factory = factory;
    }

    @Override
    public String name() {
        return factory.name();
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return factory.configKeys();
    }

    @Override
    public Optional<SizeBound> recordBytesMax() {
        return factory.recordBytesMax();
    }

    @Override
    public Set<String> readsDataOf() {
        return factory.readsDataOf();
    }

    @Override
    public Optional<String> obstacle() {
        return factory.obstacle();
    }

    @Override
    public WalOpener create(Config config, WalContext context) {
        return factory.create(config, context);
    }
}

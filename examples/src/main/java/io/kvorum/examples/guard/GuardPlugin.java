package io.kvorum.examples.guard;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import java.util.List;

/** Provides the interceptor {@code guard}. */
public final class GuardPlugin implements KvorumPlugin, InterceptorFactory {
    private static final ConfigKey<String> USER = ConfigKey.text("user", "root", "The user who may delete ranges.");

    @Override
    public String name() {
        return "guard";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<InterceptorFactory> interceptorFactories() {
        return List.of(this);
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(USER);
    }

    @Override
    public Interceptor create(Config config, InterceptorContext context) {
        return new GuardInterceptor(config.get(USER));
    }
}

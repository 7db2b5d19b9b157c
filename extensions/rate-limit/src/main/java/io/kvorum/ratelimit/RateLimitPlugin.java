package io.kvorum.ratelimit;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.interceptor.InterceptorFactory;
import java.util.List;

/** Provides the interceptor {@code rate-limit}. */
public final class RateLimitPlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "rate-limit";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<InterceptorFactory> interceptorFactories() {
        return List.of(new RateLimitFactory());
    }
}

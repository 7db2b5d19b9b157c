package io.kvorum.tracing;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.interceptor.InterceptorFactory;
import java.util.List;

/** Provides the interceptor {@code tracing}. */
public final class TracingPlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "tracing";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<InterceptorFactory> interceptorFactories() {
        return List.of(new TracingFactory());
    }
}

package io.kvorum.audit;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.interceptor.InterceptorFactory;
import java.util.List;

/** Provides the interceptor {@code audit}. */
public final class AuditPlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "audit";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<InterceptorFactory> interceptorFactories() {
        return List.of(new AuditFactory());
    }
}

package io.kvorum.ratelimit;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.tck.interceptor.InterceptorContract;
import java.nio.file.Path;

final class RateLimitContractTest extends InterceptorContract {
    @Override
    protected InterceptorFactory factory() {
        return new RateLimitFactory();
    }

    @Override
    protected Config config(InterceptorFactory factory, Path directory) {
        return Config.builder(factory.configKeys())
                .parse(RateLimitFactory.RULES, "user=* reads=2/h writes=50/h watches=1/h")
                .build();
    }
}

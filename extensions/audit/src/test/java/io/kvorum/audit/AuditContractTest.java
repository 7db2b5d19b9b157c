package io.kvorum.audit;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.tck.interceptor.InterceptorContract;
import java.nio.file.Path;

final class AuditContractTest extends InterceptorContract {
    @Override
    protected InterceptorFactory factory() {
        return new AuditFactory();
    }

    @Override
    protected Config config(InterceptorFactory factory, Path directory) {
        return Config.builder(factory.configKeys())
                .parse(AuditFactory.FILE, directory.resolve("audit").toString())
                .build();
    }
}

package io.kvorum.audit;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Enables the audit log when {@code --audit-log} is set. */
final class AuditFactory implements InterceptorFactory {
    static final ConfigKey<String> FILE =
            ConfigKey.text("audit-log", "", "Audit log file.").withPlainName();

    @Override
    public String name() {
        return "audit";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(FILE);
    }

    @Override
    public boolean enablesItself(Predicate<ConfigKey<?>> isSet) {
        return isSet.test(FILE);
    }

    /** After tracing, and before the interceptors whose refusals it logs. */
    @Override
    public int priority() {
        return 100;
    }

    @Override
    public Interceptor create(Config config, InterceptorContext context) {
        String file = config.get(FILE);
        if (file.isEmpty()) {
            throw new ComponentException(
                    "the interceptor \"audit\" has no file: set --audit-log, or remove it from --interceptors");
        }
        return new AuditInterceptor(
                AuditLog.open(Path.of(file), context.runtime()),
                context.runtime().clock());
    }
}

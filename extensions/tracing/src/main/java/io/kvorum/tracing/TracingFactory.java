package io.kvorum.tracing;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.InterceptorContext;
import io.kvorum.spi.interceptor.InterceptorFactory;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.util.List;
import java.util.function.Predicate;

/**
 * Enables tracing when {@code --enable-distributed-tracing} is set, or when OpenTelemetry is registered in this
 * process, as by a Java agent.
 */
final class TracingFactory implements InterceptorFactory {
    static final ConfigKey<Boolean> ENABLE = ConfigKey.bool(
                    "enable-distributed-tracing", false, "Exports spans to a collector.")
            .withPlainName();
    static final ConfigKey<String> ADDRESS = ConfigKey.text(
                    "distributed-tracing-address", "localhost:4317", "Host and port of the collector.")
            .withPlainName();
    static final ConfigKey<String> SERVICE_NAME = ConfigKey.text(
                    "distributed-tracing-service-name", "etcd", "Service name in traces.")
            .withPlainName();
    static final ConfigKey<String> INSTANCE_ID = ConfigKey.text(
                    "distributed-tracing-instance-id", "", "Instance ID in traces.")
            .withPlainName();
    static final ConfigKey<Long> SAMPLING_RATE = ConfigKey.number(
                    "distributed-tracing-sampling-rate", 0, 0, Long.MAX_VALUE, "Requests sampled per million.")
            .withPlainName();

    @Override
    public String name() {
        return "tracing";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(ENABLE, ADDRESS, SERVICE_NAME, INSTANCE_ID, SAMPLING_RATE);
    }

    @Override
    public boolean enablesItself(Predicate<ConfigKey<?>> isSet) {
        return isSet.test(ENABLE) || isRegistered();
    }

    /** First, so that a span covers the other interceptors too. */
    @Override
    public int priority() {
        return 200;
    }

    @Override
    public Interceptor create(Config config, InterceptorContext context) {
        if (config.get(ENABLE)) {
            SpanExport export = SpanExport.to(
                    config.get(ADDRESS), config.get(SERVICE_NAME), config.get(INSTANCE_ID), config.get(SAMPLING_RATE));
            return new TracingInterceptor(export.spans(), export::close);
        }
        if (!isRegistered()) {
            throw new ComponentException("the interceptor \"tracing\" has no destination for spans: set"
                    + " --enable-distributed-tracing, run an OpenTelemetry agent, or remove it from --interceptors");
        }
        return new TracingInterceptor(GlobalOpenTelemetry.getTracerProvider(), () -> {});
    }

    private static boolean isRegistered() {
        try {
            return GlobalOpenTelemetry.isSet();
        } catch (LinkageError olderOrMissing) {
            // An embedding application chooses its libraries. Older versions cannot be queried without a side effect.
            return false;
        }
    }
}

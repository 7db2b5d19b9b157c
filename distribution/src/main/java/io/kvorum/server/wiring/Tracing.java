package io.kvorum.server.wiring;

import io.kvorum.server.clients.ServiceInterceptor;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.LogSettings;
import io.kvorum.server.runtime.OpenResources;
import io.kvorum.server.tracing.SpanExport;
import io.kvorum.server.tracing.TracedRpcs;
import io.opentelemetry.api.GlobalOpenTelemetry;
import java.util.Optional;

/**
 * Puts a span around each call where somebody collects them: the collector that is configured, or else whoever has registered
 * with OpenTelemetry in this process, as a Java agent does. Without them nothing stands before a call.
 */
record Tracing(Optional<ServiceInterceptor> interceptor) {
    /** @throws io.kvorum.spi.ComponentException if spans cannot be sent as it is configured */
    static Tracing open(Configuration configuration, OpenResources resources) {
        if (configuration.get(LogSettings.ENABLE_DISTRIBUTED_TRACING)) {
            SpanExport export = SpanExport.to(
                    configuration.get(LogSettings.DISTRIBUTED_TRACING_ADDRESS),
                    configuration.get(LogSettings.DISTRIBUTED_TRACING_SERVICE_NAME),
                    configuration.get(LogSettings.DISTRIBUTED_TRACING_INSTANCE_ID),
                    configuration.get(LogSettings.DISTRIBUTED_TRACING_SAMPLING_RATE));
            return new Tracing(Optional.of(
                    new TracedRpcs(resources.opened("export of traces", export).spans())));
        }
        return new Tracing(
                isRegistered()
                        ? Optional.of(new TracedRpcs(GlobalOpenTelemetry.getTracerProvider()))
                        : Optional.empty());
    }

    private static boolean isRegistered() {
        try {
            return GlobalOpenTelemetry.isSet();
        } catch (LinkageError olderOrMissing) {
            // A program that embeds the member chooses its libraries. Older ones cannot be asked without a side effect.
            return false;
        }
    }
}

package io.kvorum.tracing;

import io.kvorum.spi.interceptor.InterceptorFactory;
import io.kvorum.tck.interceptor.InterceptorContract;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs with a registered OpenTelemetry that records every span and exports none. */
final class TracingContractTest extends InterceptorContract {
    @BeforeAll
    static void register() {
        GlobalOpenTelemetry.set(new Recording(SdkTracerProvider.builder().build()));
    }

    @AfterAll
    static void unregister() {
        GlobalOpenTelemetry.resetForTest();
    }

    @Override
    protected InterceptorFactory factory() {
        return new TracingFactory();
    }

    private record Recording(TracerProvider spans) implements OpenTelemetry {
        @Override
        public TracerProvider getTracerProvider() {
            return spans;
        }

        @Override
        public ContextPropagators getPropagators() {
            return ContextPropagators.noop();
        }
    }
}

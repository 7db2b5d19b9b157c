package io.kvorum.tracing;

import io.kvorum.spi.ComponentException;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.exporter.otlp.trace.OtlpGrpcSpanExporter;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Sends spans to a collector, by OTLP over gRPC without TLS, as etcd does. Calls never wait for it: spans that it does not take fast
 * enough are lost.
 */
final class SpanExport implements AutoCloseable {
    /** Spans that may wait for the collector. */
    static final int WAITING_MAX = 2048;

    private static final Duration SEND_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SEND_LIMIT = Duration.ofSeconds(10);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(3);
    private static final double MILLION = 1_000_000;

    private final SdkTracerProvider spans;

    private SpanExport(SdkTracerProvider spans) {
        this.spans = spans;
    }

    /**
     * Begins; connects with the first spans.
     *
     * @param address host and port of the collector
     * @param instance empty for none
     * @param perMillion how many of a million calls are sent whose callers do not say whether they trace them
     * @throws ComponentException if the address is none, or gRPC is missing
     */
    static SpanExport to(String address, String service, String instance, long perMillion) {
        OtlpGrpcSpanExporter exporter;
        try {
            exporter = OtlpGrpcSpanExporter.builder()
                    .setEndpoint("http://" + address)
                    .setTimeout(SEND_LIMIT)
                    .build();
        } catch (RuntimeException wrong) {
            throw new ComponentException(
                    "cannot send traces to " + address + " (--distributed-tracing-address): " + wrong.getMessage(),
                    wrong);
        }
        return new SpanExport(SdkTracerProvider.builder()
                .setResource(resource(service, instance))
                .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(perMillion / MILLION)))
                .addSpanProcessor(BatchSpanProcessor.builder(exporter)
                        .setMaxQueueSize(WAITING_MAX)
                        .setScheduleDelay(SEND_INTERVAL)
                        .build())
                .build());
    }

    private static Resource resource(String service, String instance) {
        Attributes names = Attributes.of(AttributeKey.stringKey("service.name"), service);
        return Resource.getDefault()
                .merge(Resource.create(
                        instance.isEmpty()
                                ? names
                                : names.toBuilder()
                                        .put("service.instance.id", instance)
                                        .build()));
    }

    /** What takes spans. */
    TracerProvider spans() {
        return spans;
    }

    /** Sends what waits, for some seconds at most; spans that end later are lost. */
    @Override
    public void close() {
        spans.shutdown().join(CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }
}

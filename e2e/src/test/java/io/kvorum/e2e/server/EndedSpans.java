package io.kvorum.e2e.server;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A program's own telemetry, which remembers the names of the spans that have ended. */
final class EndedSpans implements SpanProcessor {
    private final List<String> names = new CopyOnWriteArrayList<>();

    OpenTelemetry telemetry() {
        TracerProvider spans =
                SdkTracerProvider.builder().addSpanProcessor(this).build();
        return new OpenTelemetry() {
            @Override
            public TracerProvider getTracerProvider() {
                return spans;
            }

            @Override
            public ContextPropagators getPropagators() {
                return ContextPropagators.noop();
            }
        };
    }

    List<String> names() {
        return names;
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {}

    @Override
    public boolean isStartRequired() {
        return false;
    }

    @Override
    public void onEnd(ReadableSpan span) {
        names.add(span.getName());
    }

    @Override
    public boolean isEndRequired() {
        return true;
    }
}

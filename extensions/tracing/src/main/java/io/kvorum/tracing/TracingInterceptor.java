package io.kvorum.tracing;

import io.kvorum.api.RequestContext;
import io.kvorum.api.error.StatusCode;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Records one span per unary call or stream, except for {@code v2.Auth} calls. Span names follow OpenTelemetry's
 * conventions. Spans contain nothing from requests or responses.
 */
final class TracingInterceptor implements Interceptor {
    private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("rpc.system");
    private static final AttributeKey<String> SERVICE = AttributeKey.stringKey("rpc.service");
    private static final AttributeKey<String> METHOD = AttributeKey.stringKey("rpc.method");
    private static final AttributeKey<Long> STATUS = AttributeKey.longKey("rpc.grpc.status_code");

    /** The statuses that the conventions count as server errors. */
    private static final Set<StatusCode> SERVER_ERRORS = EnumSet.of(
            StatusCode.UNKNOWN,
            StatusCode.DEADLINE_EXCEEDED,
            StatusCode.UNIMPLEMENTED,
            StatusCode.INTERNAL,
            StatusCode.UNAVAILABLE,
            StatusCode.DATA_LOSS);

    private final Tracer tracer;
    private final Runnable onClose;

    /** One entry per method that the server declares. */
    private final Map<String, Attributes> attributes = new ConcurrentHashMap<>();

    TracingInterceptor(TracerProvider spans, Runnable onClose) {
        this.tracer = spans.get("io.kvorum.server");
        this.onClose = onClose;
    }

    @Override
    public void intercept(Call call) {
        if (call.kind() != Call.Kind.STREAM_REQUEST && !call.method().startsWith("v2.Auth/")) {
            Span span = begin(call);
            if (span.isRecording()) {
                call.onEnd(outcome -> end(span, outcome.status()));
            }
        }
        call.proceed();
    }

    private Span begin(Call call) {
        Context current = Context.current();
        // An agent may already have started the server span for this call.
        boolean hasServerSpan = Span.fromContext(current).getSpanContext().isValid();
        Context parent = hasServerSpan
                ? current
                : W3CTraceContextPropagator.getInstance().extract(current, call.context(), CallerMetadata.GETTER);
        return tracer.spanBuilder(call.method())
                .setParent(parent)
                .setSpanKind(hasServerSpan ? SpanKind.INTERNAL : SpanKind.SERVER)
                .setAllAttributes(attributes.computeIfAbsent(call.method(), TracingInterceptor::attributesOf))
                .startSpan();
    }

    private static Attributes attributesOf(String method) {
        int slash = method.indexOf('/');
        String system = method.startsWith("v2.") ? "etcd_v2" : "grpc";
        return Attributes.of(SYSTEM, system, SERVICE, method.substring(0, slash), METHOD, method.substring(slash + 1));
    }

    private static void end(Span span, StatusCode status) {
        span.setAttribute(STATUS, (long) status.number());
        if (SERVER_ERRORS.contains(status)) {
            span.setStatus(io.opentelemetry.api.trace.StatusCode.ERROR);
        }
        span.end();
    }

    @Override
    public void close() {
        onClose.run();
    }

    private enum CallerMetadata implements TextMapGetter<RequestContext> {
        GETTER;

        @Override
        @SuppressWarnings("deprecation") // older versions of the API require this method
        public Iterable<String> keys(RequestContext context) {
            return W3CTraceContextPropagator.getInstance().fields();
        }

        @Override
        public @Nullable String get(@Nullable RequestContext context, String key) {
            return context == null ? null : context.metadata(key).orElse(null);
        }
    }
}

package io.kvorum.server.clients;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.StatusCode;
import io.kvorum.engine.call.Filter;
import io.kvorum.engine.call.Invocation;
import io.kvorum.engine.call.Route;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Counts the calls of a plug-in's transport in the series in which the gRPC transport counts its own. A stream's messages are not counted. */
final class CountedCalls implements Filter {
    private final NodeRuntime runtime;
    private final Map<String, Counters> methods = new ConcurrentHashMap<>();

    CountedCalls(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    @Override
    public <Q extends MessageLite, A> void apply(Invocation<Q, A> call) {
        Counters counters = methods.computeIfAbsent(call.method(), method -> new Counters(method, call.kind()));
        RequestContext context = call.context();
        Consumer<StatusCode> end = counters.start(context);
        if (call.kind() == Route.Kind.UNARY) {
            Reply<A> reply = call.reply();
            counters.received.increment();
            call.proceed(
                    context,
                    Reply.of(
                            response -> {
                                counters.sent.increment();
                                end.accept(StatusCode.OK);
                                reply.complete(response);
                            },
                            error -> {
                                end.accept(error.status());
                                reply.fail(error);
                            }));
            return;
        }
        if (call.kind() == Route.Kind.BIDIRECTIONAL) {
            call.requests().onClose(() -> end.accept(StatusCode.CANCELED));
        }
        Sink<A> sink = call.sink();
        call.proceed(
                context,
                sink.endingBy(
                        () -> {
                            end.accept(StatusCode.OK);
                            sink.complete();
                        },
                        error -> {
                            end.accept(error.status());
                            sink.fail(error);
                        }));
    }

    private final class Counters {
        private final Metrics.Counter started;
        private final Metrics.Counter received;
        private final Metrics.Counter sent;
        private final Map<StatusCode, Metrics.Counter> handled = new EnumMap<>(StatusCode.class);

        Counters(String method, Route.Kind kind) {
            String[] names = method.split("/", 2);
            String type = switch (kind) {
                case UNARY -> "unary";
                case SERVER_STREAM -> "server_stream";
                case BIDIRECTIONAL -> "bidi_stream";
            };
            String[] labels = {"grpc_service", names[0], "grpc_method", names[1], "grpc_type", type};
            Metrics metrics = runtime.metrics();
            started = metrics.counter("grpc_server_started_total", "Calls that have started.", labels);
            received = metrics.counter("grpc_server_msg_received_total", "Request messages received.", labels);
            sent = metrics.counter("grpc_server_msg_sent_total", "Response messages sent.", labels);
            for (StatusCode code : StatusCode.values()) {
                String[] withCode = Stream.concat(Stream.of(labels), Stream.of("grpc_code", code.label()))
                        .toArray(String[]::new);
                handled.put(
                        code,
                        metrics.counter(
                                "grpc_server_handled_total", "Calls that have completed, by status code.", withCode));
            }
        }

        /** Returns the receiver of the call's outcome. Only the first outcome counts, and a cancellation is one. */
        Consumer<StatusCode> start(RequestContext context) {
            started.increment();
            AtomicBoolean ended = new AtomicBoolean();
            Consumer<StatusCode> once = status -> {
                if (!ended.getAndSet(true)) {
                    handled.get(status).increment();
                }
            };
            RequestContext.Registration cancellation = context.onCancel(() -> once.accept(
                    runtime.clock().nanoseconds() >= context.deadlineNanos()
                            ? StatusCode.DEADLINE_EXCEEDED
                            : StatusCode.CANCELED));
            return once.andThen(status -> cancellation.remove());
        }
    }
}

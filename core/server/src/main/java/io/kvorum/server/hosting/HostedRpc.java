package io.kvorum.server.hosting;

import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.engine.call.EndableStream;
import io.kvorum.engine.call.Invocation;
import io.kvorum.engine.call.Routes;
import io.kvorum.spi.service.Service;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Moves the calls of one RPC to its service's lane, and checks the responses. */
final class HostedRpc<S, Q extends Message, A> {
    private final Rpc<S, Q, A> declared;
    private final String name;
    private final S service;
    private final ServiceLane lane;
    private final CallerAccess access;
    private final Need need;
    private final PendingRequests pending;
    private final boolean handlesRequestIds;

    HostedRpc(Rpc<S, Q, A> declared, Service service, ServiceLane lane, CallerAccess access, long pendingBytesMax) {
        this.declared = declared;
        this.name = declared.method().getFullName();
        this.service = declared.service().cast(service);
        this.lane = lane;
        this.access = access;
        // The server cannot know the keys, and the service may act before its inner calls are checked.
        this.need = declared.need() == Need.KEYS ? Need.IDENTITY : declared.need();
        this.pending = new PendingRequests(lane, declared.method().getName(), pendingBytesMax);
        this.handlesRequestIds = service.handlesRequestIds();
    }

    void addTo(Routes routes) {
        routes.add(declared, this::handle).needs(need);
    }

    private void handle(Invocation<Q, A> call) {
        RequestContext context = access.contextOf(call);
        if (declared.call() instanceof Rpc.Unary<S, Q, A> unary) {
            unary(unary, context, call.request(), call.reply());
        } else if (declared.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
            serverStream(stream, context, call.request(), call.sink());
        } else {
            call.requests().begin(bothWays(context, call.sink()));
        }
    }

    /** The request counts as pending until the call has ended, or its client has gone. */
    private void unary(Rpc.Unary<S, Q, A> method, RequestContext context, Q request, Reply<A> reply) {
        int bytes = request.getSerializedSize();
        if (!admits(context, bytes, reply::fail)) {
            return;
        }
        Consumer<Runnable> release = once();
        Consumer<Runnable> respond = once();
        AtomicReference<ServiceCall> open = new AtomicReference<>();
        Consumer<Runnable> end = response -> {
            release.accept(() -> {
                pending.release(bytes);
                Optional.ofNullable(open.get()).ifPresent(lane.unaryCalls::remove);
            });
            respond.accept(response);
        };
        // Interceptors see a cancellation at once, even if the service blocks. The request's memory is in use until the
        // lane gets to it.
        context.onCancel(() -> respond.accept(() -> reply.fail(ErrorCode.CONTEXT_CANCELED.exception())));
        Consumer<KvorumException> fail = error -> end.accept(() -> reply.fail(checked(error)));
        Reply<A> validating = Reply.of(
                response -> {
                    if (isValid(response, fail)) {
                        end.accept(() -> reply.complete(response));
                    }
                },
                fail);
        ServiceCall call = ServiceCall.of(ServiceCall.Kind.UNARY, context, lane, name, fail);
        open.set(call);
        lane.unaryCalls.add(call);
        call.onCancel(() -> fail.accept(ErrorCode.CONTEXT_CANCELED.exception()));
        call.execute(() -> {
            if (!call.cancelled()) {
                method.call(service, call, request, validating);
            }
        });
    }

    /** Runs only the first action that it is given. Any thread. */
    private static Consumer<Runnable> once() {
        AtomicBoolean used = new AtomicBoolean();
        return action -> {
            if (used.compareAndSet(false, true)) {
                action.run();
            }
        };
    }

    private void serverStream(Rpc.ServerStream<S, Q, A> method, RequestContext context, Q request, Sink<A> sink) {
        int bytes = request.getSerializedSize();
        if (admits(context, bytes, sink::fail)) {
            CheckedSink responses = new CheckedSink(context, sink);
            responses.call.execute(() -> {
                pending.release(bytes);
                method.call(service, responses.call, request, responses);
            });
        }
    }

    private ClientStream<Q> bothWays(RequestContext context, Sink<A> sink) {
        CheckedSink responses = new CheckedSink(context, sink);
        LaneStream<Q> requests = new LaneStream<>(responses.call, pending);
        if (admits(context, 0, responses::fail)) {
            responses.call.execute(() -> {
                pending.release(0);
                requests.open(() -> ((Rpc.BothWays<S, Q, A>) declared.call()).open(service, responses.call, responses));
            });
        }
        return requests;
    }

    private boolean admits(RequestContext context, int bytes, Consumer<KvorumException> refuse) {
        if (context.retryId().isPresent() && !handlesRequestIds) {
            refuse.accept(KvorumException.withText(
                    StatusCode.INVALID_ARGUMENT,
                    name + " cannot recognise a repeated request; send it without a request ID",
                    Retry.NEVER));
            return false;
        }
        if (!pending.reserve(bytes)) {
            refuse.accept(pending.busy());
            return false;
        }
        return true;
    }

    /** A transport would fail on anything else, on a thread that other clients share. */
    private boolean isValid(@Nullable A response, Consumer<KvorumException> fail) {
        boolean valid = response instanceof Message message
                && message.getDescriptorForType() == declared.method().getOutputType();
        if (!valid) {
            fail.accept(lane.failures.onException(
                    name,
                    new IllegalArgumentException("the response of " + name + " must be a "
                            + declared.method().getOutputType().getFullName())));
        }
        return valid;
    }

    private KvorumException checked(@Nullable KvorumException error) {
        return error == null
                ? lane.failures.onException(name, new IllegalArgumentException("the error of a call must not be null"))
                : error;
    }

    /** A failure ends the stream on the lane while the service may respond from another thread. */
    private final class CheckedSink extends EndableStream<A> {
        final ServiceCall call;
        private final CallerAccess.Permit permit;

        CheckedSink(RequestContext context, Sink<A> client) {
            super(context, client, error -> {});
            this.call = ServiceCall.of(ServiceCall.Kind.STREAM, context, lane, name, this::fail);
            this.permit = access.new Permit(context, need, call::fail);
            permit.hold();
            lane.streams.add(call);
            call.onCancel(this::release);
        }

        private void release() {
            permit.release();
            lane.streams.remove(call);
        }

        @Override
        public synchronized boolean offer(A element) {
            return !hasEnded() && permit.holds() && isValid(element, call::fail) && super.offer(element);
        }

        @Override
        public void onReady(Runnable signal) {
            // The transport may signal often while the service is busy.
            AtomicBoolean queued = new AtomicBoolean();
            super.onReady(() -> {
                if (queued.compareAndSet(false, true)) {
                    call.execute(() -> {
                        queued.set(false);
                        signal.run();
                    });
                }
            });
        }

        @Override
        public void complete() {
            release();
            super.complete();
        }

        @Override
        public void fail(KvorumException failure) {
            release();
            super.fail(checked(failure));
        }
    }
}

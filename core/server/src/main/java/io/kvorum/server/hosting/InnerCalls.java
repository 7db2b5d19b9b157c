package io.kvorum.server.hosting;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.auth.KnownCaller;
import io.kvorum.engine.call.EndableStream;
import io.kvorum.engine.call.Filter;
import io.kvorum.engine.call.HeldStream;
import io.kvorum.engine.call.Invocation;
import io.kvorum.engine.call.Route;

/** The first filter of the calls that a service makes. Their responses come on its lane, and never on the thread that applies the log. */
final class InnerCalls implements Filter {
    private final ServiceLane lane;
    private final KnownCaller own;

    /** @param own the identity of the service's background work */
    InnerCalls(ServiceLane lane, KnownCaller own) {
        this.lane = lane;
        this.own = own;
    }

    @Override
    public <Q extends MessageLite, A> void apply(Invocation<Q, A> call) {
        ServiceCall outer =
                call.context() instanceof ServiceCall current ? current : ServiceCall.background(call.context(), lane);
        ServiceCall inner = outer.inner();
        if (call.kind() == Route.Kind.UNARY) {
            Reply<A> reply = call.reply();
            call.proceed(
                    inner,
                    Reply.of(
                            response -> inner.finish(() -> reply.complete(response)),
                            error -> inner.finish(() -> {
                                warnIfOwnUserIsDenied(inner, error);
                                reply.fail(error);
                            })));
            return;
        }
        if (call.kind() == Route.Kind.BIDIRECTIONAL) {
            HeldStream<Q> requests = call.requests();
            requests.signalOn(inner::execute);
            requests.onClose(inner::unlink);
            inner.onCancel(requests::close);
            call.proceed(inner, new LaneSink<>(call.sink(), outer::execute));
            return;
        }
        Sink<A> sink = new LaneSink<>(call.sink(), outer::execute);
        call.proceed(inner, new EndableStream<>(inner, sink, error -> inner.unlink()));
    }

    private void warnIfOwnUserIsDenied(ServiceCall call, KvorumException error) {
        if (error.is(ErrorCode.PERMISSION_DENIED) && own.equals(call.knownCaller())) {
            lane.failures.onOwnUserDenied(own.user(), error);
        }
    }
}

package io.kvorum.server.hosting;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.Sink;
import io.kvorum.engine.call.EndableStream;
import io.kvorum.engine.call.Filter;
import io.kvorum.engine.call.HeldStream;
import io.kvorum.engine.call.Invocation;
import io.kvorum.engine.call.Route;

/** The first filter of the calls that a service makes. Their responses come on its lane, and never on the thread that applies the log. */
final class InnerCalls implements Filter {
    private final ServiceLane lane;

    InnerCalls(ServiceLane lane) {
        this.lane = lane;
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
                            error -> inner.finish(() -> reply.fail(error))));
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
}

package io.kvorum.server.hosting;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.engine.call.Filter;
import io.kvorum.engine.call.HeldStream;
import io.kvorum.engine.call.Invocation;
import io.kvorum.engine.call.Route;

/** The first filter of the calls that a service makes. Their responses come on its lane, and never on the thread that applies the log. */
record InnerCalls(ServiceLane lane) implements Filter {
    @Override
    public <Q extends MessageLite, A> void apply(Invocation<Q, A> call) {
        ServiceCall outer =
                call.context() instanceof ServiceCall own ? own : ServiceCall.background(call.context(), lane);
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
            requests.onClose(inner.onCancel(requests::close)::remove);
        }
        call.proceed(inner, new LaneSink<>(call.sink(), outer::execute));
    }
}

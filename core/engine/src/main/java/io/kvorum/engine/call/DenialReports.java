package io.kvorum.engine.call;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.auth.KnownCaller;
import java.util.function.Consumer;

/** Reports the denied calls with a plug-in's own identity. It follows the interceptors, whose refusals no role would prevent. */
public record DenialReports(Callers callers) implements Filter {
    @Override
    public <Q extends MessageLite, A> void apply(Invocation<Q, A> call) {
        RequestContext context = call.context();
        if (!KnownCaller.isPlugin(context) || !callers.areAsked()) {
            call.proceed();
            return;
        }
        Reply<A> reply = call.reply();
        Consumer<KvorumException> fail = error -> {
            KnownCaller.reportDenial(context, error);
            reply.fail(error);
        };
        if (call.kind() == Route.Kind.UNARY) {
            call.proceed(context, Reply.of(reply::complete, fail));
        } else {
            call.proceed(context, call.sink().endingBy(call.sink()::complete, fail));
        }
    }
}

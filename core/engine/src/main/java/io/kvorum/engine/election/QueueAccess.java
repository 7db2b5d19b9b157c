package io.kvorum.engine.election;

import com.google.protobuf.ByteString;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.call.Identification;
import io.kvorum.engine.call.KnownContext;
import io.kvorum.engine.call.Refusals;
import java.util.function.Consumer;

/** What the calls that wait in a queue need from the member: authentication that can outlast a token. */
public record QueueAccess(Identification identification) {
    /** Authenticates a call once, and passes on the context for all its steps. An invalid credential fails the first step (R368). */
    void authenticate(RequestContext call, Reply<?> reply, Consumer<RequestContext> steps) {
        if (!identification.callers().areAsked()) {
            steps.accept(call);
            return;
        }
        identification.resolve(call, reply, () -> {
            RequestContext known = KnownContext.forLongCall(identification.callers(), call);
            call.homeExecutor().execute(() -> steps.accept(known));
        });
    }

    /** Passes on a result only if the caller may write the key now. A waiter only reads, so none of its steps would notice. */
    <T> void requireWrite(RequestContext caller, ByteString key, T result, Reply<T> reply) {
        Callers callers = identification.callers();
        Runnable check = () -> callers.rightsOf(callers.identify(caller)).requireWrite(key, ByteString.EMPTY);
        identification.resolve(caller, reply, () -> {
            if (Refusals.passes(check, reply)) {
                reply.complete(result);
            }
        });
    }
}

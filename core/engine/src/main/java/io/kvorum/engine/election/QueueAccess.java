package io.kvorum.engine.election;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.call.Identification;
import io.kvorum.engine.call.KnownContext;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Operations;
import java.util.function.Consumer;

/** Authentication and cleanup for the calls that wait in a queue, which can outlast their caller's token or permissions. */
public record QueueAccess(Identification identification, Proposals proposals) {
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

    /**
     * Deletes the key of a waiter that has failed, with the member's own permissions (R366). The waiter had the permission to write
     * that key when it entered. A failed deletion is not retried: the client may have resumed its place with the same lease by then.
     */
    void evict(RequestContext waiter, Candidate.Place place) {
        proposals.propose(
                new CleanupContext(waiter),
                Caller.INTERNAL,
                Operations.TXN,
                QueueKeys.deletion(place),
                Reply.of(deleted -> {}, failure -> {}));
    }
}

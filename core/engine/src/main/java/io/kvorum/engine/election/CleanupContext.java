package io.kvorum.engine.election;

import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.engine.admission.Cleanup;
import io.kvorum.engine.call.ForwardingContext;

/**
 * Deletes the key of a waiter that has failed, which would otherwise block the queue (R366). It presents the waiter's own credential:
 * once that is invalid, the client may have logged in again and repeated the call on any member, with the same lease and key.
 */
final class CleanupContext extends ForwardingContext implements Cleanup {
    CleanupContext(RequestContext waiter) {
        super(waiter.detached(), new CancelActions());
    }
}

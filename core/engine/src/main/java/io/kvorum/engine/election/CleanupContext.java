package io.kvorum.engine.election;

import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.engine.admission.Cleanup;
import io.kvorum.engine.auth.KnownCaller;
import io.kvorum.engine.call.ForwardingContext;

/**
 * Removes the key or the lease of a call that has failed (R366). The call was permitted to create them, so this needs no permission, and
 * works after the caller's token has expired or its role was revoked.
 */
final class CleanupContext extends ForwardingContext implements Cleanup {
    CleanupContext(RequestContext waiter) {
        super(waiter.detached(), new CancelActions());
    }

    @Override
    public KnownCaller knownCaller() {
        return KnownCaller.MEMBER;
    }
}

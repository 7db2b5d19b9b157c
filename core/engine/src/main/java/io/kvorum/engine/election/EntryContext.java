package io.kvorum.engine.election;

import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.engine.admission.Abandonable;
import io.kvorum.engine.call.ForwardingContext;

/** Creates a waiter's key. If the call is cancelled while there is no leader, the key is not created: it might be first, and stay. */
final class EntryContext extends ForwardingContext implements Abandonable {
    private final RequestContext call;

    EntryContext(RequestContext caller, RequestContext call) {
        super(caller, new CancelActions());
        this.call = call;
    }

    @Override
    public boolean abandoned() {
        return call.cancelled();
    }
}

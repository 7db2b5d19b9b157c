package io.kvorum.engine.call;

import io.kvorum.api.CancelActions;
import io.kvorum.api.RequestContext;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.auth.KnownCaller;

/** A context whose calls have the identity of a {@link KnownCaller}. */
public final class KnownContext extends ForwardingContext {
    private final KnownCaller caller;

    public KnownContext(RequestContext wrapped, KnownCaller caller) {
        super(wrapped, new CancelActions());
        this.caller = caller;
    }

    /** The context for the later steps of a call whose credential has been resolved; see {@link Callers#forLongCall}. */
    public static RequestContext forLongCall(Callers callers, RequestContext call) {
        KnownCaller caller = callers.forLongCall(call);
        return caller == null ? call : new KnownContext(call, caller);
    }

    @Override
    public KnownCaller knownCaller() {
        return caller;
    }

    @Override
    public Registration onCancel(Runnable action) {
        return wrapped.onCancel(action);
    }

    @Override
    public RequestContext detached() {
        return new KnownContext(wrapped.detached(), caller);
    }
}

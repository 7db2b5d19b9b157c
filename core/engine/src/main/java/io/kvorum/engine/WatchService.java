package io.kvorum.engine;

import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.engine.auth.Callers;
import io.kvorum.engine.watch.WatchGuard;

/** Watches: who opens a stream is known before it begins; what it may watch is asked for each watcher. */
record WatchService(CallGate calls, Watch hub) implements Watch {
    @Override
    public WatchStream open(RequestContext context, Sink<WatchAnswer> sink) {
        HeldWatches stream = new HeldWatches(context, sink);
        // A wrong token is told per watcher, and the stream goes on (R168).
        calls.awaitToken(context, CallGate.refusing(sink), () -> stream.begin(hub.open(context, sink)));
        return stream;
    }

    /** Judges by the users of the moment at which a watcher is created, and never again (R168, R225). */
    static WatchGuard guard(Callers callers) {
        return (context, key, rangeEnd) -> {
            try {
                callers.rightsOf(callers.identify(context)).requireRead(key, rangeEnd);
                return null;
            } catch (KvorumException refusal) {
                return refusal.quoted();
            }
        };
    }

    private static final class HeldWatches extends HeldStream<WatchRequest> implements WatchStream {
        HeldWatches(RequestContext context, Sink<WatchAnswer> sink) {
            super(context, sink);
        }
    }
}

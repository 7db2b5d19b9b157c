package io.kvorum.engine;

import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.WatchStream;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.WatchRequest;

/** Watches: who opens a stream is known before it begins; what it may watch is asked for each watcher. */
record WatchService(CallGate calls, Watch hub) implements Watch {
    @Override
    public WatchStream open(RequestContext context, Sink<WatchAnswer> sink) {
        return calls.streams().bothWays(context, sink, this::admit);
    }

    private HeldWatches admit(RequestContext context, Sink<WatchAnswer> sink) {
        HeldWatches stream = new HeldWatches(context, sink);
        if (calls.admits(context, CallGate.refusing(sink))) {
            // A wrong token is told per watcher, and the stream goes on (R168).
            calls.awaitToken(context, CallGate.refusing(sink), () -> stream.begin(hub.open(context, sink)));
        }
        return stream;
    }

    private static final class HeldWatches extends HeldStream<WatchRequest> implements WatchStream {
        HeldWatches(RequestContext context, Sink<WatchAnswer> sink) {
            super(context, sink);
        }
    }
}

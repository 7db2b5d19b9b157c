package io.kvorum.engine.v2;

import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeysV2.Wait;
import io.kvorum.state.v2.KeyPath;

/** One who waits for events. */
final class Waiter {
    private final RequestContext context;
    private final String key;
    private final boolean recursive;
    private final boolean stream;
    private final long from;
    private final Sink<KeyAnswer> sink;

    Waiter(RequestContext context, Wait request, Sink<KeyAnswer> sink) {
        this.context = context;
        this.key = KeyPath.of(request.path()).key();
        this.recursive = request.recursive();
        this.stream = request.stream();
        // The number has no sign; the upper half of them will never come.
        this.from = request.index() < 0 ? Long.MAX_VALUE : request.index();
        this.sink = sink;
    }

    boolean hasLeft() {
        return context.cancelled();
    }

    String key() {
        return key;
    }

    /** Whether changes below the key count. */
    boolean recursive() {
        return recursive;
    }

    /** Index of the first event that counts; 0 for the next one. */
    long from() {
        return from;
    }

    /** Hands something over; false if there is nothing more to come, and that is told. */
    boolean take(KeyAnswer answer) {
        boolean more = answer instanceof KeyAnswer.Waiting || stream && answer instanceof KeyAnswer.Event;
        if (sink.offer(answer) && more) {
            return true;
        }
        sink.complete();
        return false;
    }

    void end() {
        sink.complete();
    }
}

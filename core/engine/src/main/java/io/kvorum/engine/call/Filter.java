package io.kvorum.engine.call;

import com.google.protobuf.MessageLite;

/** A rule for all calls. */
public interface Filter {
    /** Passes the call on or fails it, now or later. Runs on any thread, and must not block. */
    <Q extends MessageLite, A> void apply(Invocation<Q, A> call);
}

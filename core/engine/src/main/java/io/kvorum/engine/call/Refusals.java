package io.kvorum.engine.call;

import io.kvorum.api.Reply;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;

/** Passes the results of checks to the caller. */
public final class Refusals {
    private Refusals() {}

    /** Runs a check, and fails the reply with the error that it throws. */
    public static boolean passes(Runnable check, Reply<?> reply) {
        try {
            check.run();
            return true;
        } catch (KvorumException refusal) {
            reply.fail(refusal);
            return false;
        }
    }

    /** The reply for a check of a stream, which can only fail the stream. */
    public static <A> Reply<A> of(Sink<?> sink) {
        return Reply.of(
                nothing -> {
                    throw new IllegalStateException("a stream check must not produce a response");
                },
                sink::fail);
    }
}

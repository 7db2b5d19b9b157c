package io.kvorum.api;

/**
 * The client's side of a stream. The transport calls it from one thread at a time, each call happening before the next; no
 * method waits, throws, or answers other than through the sink of the stream.
 *
 * @param <Q> what the client sends
 */
public interface ClientStream<Q> {
    /** Handles a message of the client, in the order of arrival. Without effect after {@link #close()} or the end of the sink. */
    void request(Q request);

    /** The client sends no more. Repeating it has no effect. */
    void halfClose();

    /** Ends the stream at once: the client cancelled or its connection has gone. Repeating it has no effect. */
    void close();

    /**
     * Whether the stream wants another request now. While it does not, the transport stops reading from the client, so that a client
     * that does not read its responses cannot make them pile up. A request that is passed on regardless is still handled, but it is
     * charged to the call's {@link RequestContext#memory() memory}; if none is left, the stream fails with {@code RESOURCE_EXHAUSTED}.
     * {@link #halfClose()} and {@link #close()} need no demand.
     */
    default boolean hasDemand() {
        return true;
    }

    /**
     * Sets the signal that the stream wants requests again. Set once, before the first request.
     *
     * <p>After {@link #hasDemand()} has returned false, the signal runs at least once when there is demand, as long as the stream is
     * open. It runs on any thread and may be spurious, so it only wakes the transport. It must neither block nor throw.
     */
    default void onDemand(Runnable signal) {}
}

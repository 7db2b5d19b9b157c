package io.kvorum.transport.grpc.wire;

import io.kvorum.api.error.StatusCode;
import io.kvorum.transport.grpc.connection.CallConnection;
import org.jspecify.annotations.Nullable;

/**
 * The transport's side of one call: its request headers, and the methods for responding. Any thread may call
 * {@link #send} and {@link #end}, but only one at a time. Unless stated otherwise, the other methods are for the event
 * loop of the connection.
 *
 * @param <A> the type of a response message
 */
public interface Exchange<A> {
    /** The time left of a call that has no deadline. */
    long UNLIMITED = Long.MAX_VALUE;

    CallHeaders headers();

    CallConnection connection();

    /** Address of the client as host and port. */
    String peerAddress();

    /** The time until the client's deadline, or {@link #UNLIMITED}. Accurate only at the start of the call. */
    long remainingNanos();

    /** Whether the send queue is short enough for another message. If not, {@link CallListener#onReady} follows. Any thread. */
    boolean isReady();

    /** Sends one message, even if the stream is not ready. */
    void send(A answer);

    /**
     * Ends the call after the messages that were sent. Call once.
     *
     * @param text the error message; null for none
     */
    void end(StatusCode code, @Nullable String text);

    /** Sends the only message of a call, and ends it. On the event loop. */
    default void answer(A answer) {
        send(answer);
        end(StatusCode.OK, null);
    }
}

package io.kvorum.tck.client;

import io.kvorum.api.error.KvorumException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;

/**
 * A client of the transport under test, with its own connection or UDP socket. The transport's author implements it for
 * {@link ClientTransportContract}. It speaks the protocol and makes no assertions.
 *
 * <p>All methods may block, and need no timeout. One thread at a time calls them, except for {@link #close}, which also
 * aborts a blocked {@link #read}. Do not override a method that the protocol does not support: tests that need it are
 * skipped.
 */
public interface TransportClient extends AutoCloseable {
    /**
     * Sends a put without waiting for the response. The key and the value contain no spaces or line breaks. Never called if
     * {@link ClientTransportContract#hasPut} is false.
     */
    void put(String key, String value) throws IOException;

    /** Sends a get of one key without waiting for the response. Never called if {@link ClientTransportContract#hasGet} is false. */
    void get(String key) throws IOException;

    /** Watches one key from now on. A client that watches sends no other requests. */
    default void watch(String key) throws IOException {
        Assumptions.abort("this client does not support watches");
    }

    /**
     * Reads the response to the oldest pending request, or the next event of the watched key; other watch responses are
     * skipped. Until this method is called, the client reads as little from its connection as the protocol's library
     * allows.
     *
     * @return the value that was found or set; empty if there is none; anything but null for a put
     * @throws KvorumException the error that the server returned, with its status and text
     * @throws IOException if the connection closed without a response
     */
    String read() throws IOException;

    /** Cancels all pending requests, and keeps the connection open. */
    default void cancel() throws IOException {
        Assumptions.abort("this client can cancel a request only by closing its connection");
    }

    /** Sends this authentication token with all later requests. */
    default void useToken(String token) throws IOException {
        Assumptions.abort("this client does not support tokens");
    }

    /** Sets the timeout of all later requests. */
    default void useTimeout(Duration timeout) throws IOException {
        Assumptions.abort("this client does not support deadlines");
    }

    /** Closes the connection abruptly, even with requests in flight. Any thread; idempotent. */
    @Override
    void close();

    /**
     * Sends one more create request on this client's watch stream, which the first call opens. Blocks while the server does not read;
     * {@link #close} ends the wait. On such a client, the kit otherwise calls only {@link #acknowledgements} and {@link #close}.
     */
    default void addWatcher(String key) throws IOException {
        Assumptions.abort("this client sends only one request per stream");
    }

    /**
     * The connection's incoming bytes, if the protocol acknowledges each {@link #addWatcher}. The kit then confirms every watcher, and
     * discards these bytes on another thread, because a correct transport stops reading from a client that does not read.
     */
    default Optional<InputStream> acknowledgements() throws IOException {
        return Optional.empty();
    }
}

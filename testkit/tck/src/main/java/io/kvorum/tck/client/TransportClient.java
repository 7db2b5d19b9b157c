package io.kvorum.tck.client;

import io.kvorum.api.error.KvorumException;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;

/**
 * A client of the transport under test, over a connection of its own: what the author of a transport writes for
 * {@link ClientTransportContract}. It speaks the protocol and judges nothing.
 *
 * <p>All methods may block, without a limit of their own. They are called by one thread at a time, but for {@link #close}, which
 * also ends a {@link #read} that waits. A method that the protocol has no words for is left out: tests that need it are skipped.
 */
public interface TransportClient extends AutoCloseable {
    /** Sends a put, and does not wait for its answer. Key and value have neither spaces nor line breaks. */
    void put(String key, String value) throws IOException;

    /** Sends a get of one key, and does not wait for its answer. */
    void get(String key) throws IOException;

    /** Asks for the changes of one key from now on. A client that watches is asked for nothing else. */
    default void watch(String key) throws IOException {
        Assumptions.abort("this client does not support watches");
    }

    /**
     * Takes the next thing that the server says: the answer to the oldest request that has none, or a change of the key that is
     * watched; what a watch says besides is passed over. Until it is called, the client takes as little from its connection as the protocol's library lets it.
     *
     * @return the value that was found or set; empty if there is none; anything but null for a put
     * @throws KvorumException the error that the server has told, with its status and text
     * @throws IOException if the connection ended without an answer
     */
    String read() throws IOException;

    /** Gives all requests up that have no answer, and keeps the connection. */
    default void cancel() throws IOException {
        Assumptions.abort("this client can cancel a request only by closing its connection");
    }

    /** Requests from now on name their sender by this token. */
    default void useToken(String token) throws IOException {
        Assumptions.abort("this client does not support tokens");
    }

    /** Requests from now on have so much time. */
    default void useTimeout(Duration timeout) throws IOException {
        Assumptions.abort("this client does not support deadlines");
    }

    /** Hangs up without a word, whatever is under way. Any thread; may be repeated. */
    @Override
    void close();

    /**
     * Sends one more create request on this client's watch stream, which the first call opens. Blocks while the server does not read;
     * {@link #close} ends the wait. A client that is used this way is not asked for anything else, not even to read.
     */
    default void addWatcher(String key) throws IOException {
        Assumptions.abort("this client sends only one request per stream");
    }
}

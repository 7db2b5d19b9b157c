package io.kvorum.client;

import java.io.IOException;
import java.io.InputStream;

/**
 * Decodes a response while it arrives, for one that may not fit in memory. It runs on the calling thread, once for each attempt of the
 * call, so each run must discard what an earlier one has collected.
 *
 * @param <A> the result
 */
@FunctionalInterface
public interface ResponseReader<A> {
    /**
     * Reads the message to its end. Exceptions thrown by the stream must pass through.
     *
     * @param message the serialized response
     * @param length its size in bytes, as the server has announced it
     * @throws IOException if the message is malformed
     */
    A read(InputStream message, int length) throws IOException;
}

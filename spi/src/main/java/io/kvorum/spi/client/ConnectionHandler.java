package io.kvorum.spi.client;

import io.kvorum.api.error.KvorumException;
import java.nio.ByteBuffer;

/**
 * Decodes the requests of one {@link Connection}. All methods run on the connection's thread, which serves other clients too, so they
 * must not block. {@link ListenerService} lists the rules.
 */
public interface ConnectionHandler {
    /**
     * Handles the first request in {@code input}, and advances the position past it. If the request is incomplete, it leaves the
     * position unchanged, and is called again when more bytes have arrived. On UDP, it is called once, with the whole datagram.
     *
     * @param input the bytes that have not been consumed; read-only, and valid only until this method returns
     * @throws KvorumException to pass it to {@link #onError}. If the position is unchanged, the connection then closes
     */
    void onBytes(ByteBuffer input);

    /** Writes an error response: a call or stream failed, a limit was exceeded, or the handler threw this exception. */
    void onError(KvorumException error);

    /** Called once when the connection has closed. Its calls and streams are then cancelled. */
    default void onClose() {}
}

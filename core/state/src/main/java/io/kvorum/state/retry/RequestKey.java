package io.kvorum.state.retry;

import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * By what a repeated request is recognised: 16 bytes of a digest of id, operation and content. So one call that is made of
 * several writes may use its id for all of them.
 *
 * <p>Where a member adds something to the content before the log, such as the id of a lease, the user counts in its place, so
 * that nobody gets what another one made. Elsewhere the user does not count: users may have been switched on or off between two
 * attempts, and whoever asks must have the rights for all that the request does.
 */
record RequestKey(long high, long low) {
    /** Length in rows. */
    static final int BYTES = 2 * Long.BYTES;

    static RequestKey of(Command command, Operation<?, ?> operation) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            boolean byContent = operation.answer().isEmpty();
            update(digest, byContent ? "" : command.caller().user());
            update(digest, command.retryId());
            digest.update((byte) operation.code());
            if (byContent) {
                command.request().asReadOnlyByteBufferList().forEach(digest::update);
            } else if (command.caller().isOutside()) {
                digest.update((byte) 1); // Differs from a local user of the same name.
            }
            return read(ByteBuffer.wrap(digest.digest()));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java platform has SHA-256", impossible);
        }
    }

    private static void update(MessageDigest digest, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
        digest.update(bytes);
    }

    static RequestKey read(ByteBuffer source) {
        return new RequestKey(source.getLong(), source.getLong());
    }

    void write(ByteBuffer target) {
        target.putLong(high).putLong(low);
    }
}

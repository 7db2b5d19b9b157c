package io.kvorum.server.bootstrap;

import io.kvorum.spi.tls.HandshakeFailure;

/** Why another server gave no answer, for a line of the log: libraries often hide the reason in a cause. */
final class ConnectionFailure {
    private ConnectionFailure() {}

    /** One line. */
    static String reason(Throwable failure) {
        return HandshakeFailure.reason(failure)
                .map(reason -> "the TLS handshake failed: " + reason)
                .orElseGet(() -> withCause(failure));
    }

    private static String withCause(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String text = text(failure);
        return (root == failure || text.contains(text(root)) ? text : text + " (" + text(root) + ")")
                .replaceAll("\\s+", " ");
    }

    private static String text(Throwable failure) {
        return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
}

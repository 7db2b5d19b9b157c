package io.kvorum.benchmarks.load;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/**
 * Where clients of a measured server connect, on this machine.
 *
 * @param tls whether they speak TLS there; whose certificate it is they do not ask
 * @param credentials present if the server requires a client certificate
 */
public record ClientAddress(int port, boolean tls, Optional<TlsFiles> credentials) {
    private static final int TIMEOUT_MILLIS = 10_000;

    /** Makes calls on a new connection, each with this timeout. */
    public <T> T call(long timeoutSeconds, Function<BlockingClient, T> calls) {
        try (LoadConnections connection = new LoadConnections(this, 1)) {
            return calls.apply(new BlockingClient(connection.of(0), timeoutSeconds));
        }
    }

    /** The page {@code /metrics}; empty if the member does not serve it, because a client transport need not serve HTTP. */
    public String metrics() {
        try {
            URLConnection connection =
                    URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setRequestProperty("Connection", "close");
            try (InputStream page = connection.getInputStream()) {
                return new String(page.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException notServed) {
            return "";
        }
    }
}

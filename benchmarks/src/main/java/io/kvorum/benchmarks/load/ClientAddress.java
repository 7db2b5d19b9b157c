package io.kvorum.benchmarks.load;

import java.util.Optional;

/**
 * Where clients of a measured server connect, on this machine.
 *
 * @param tls whether they speak TLS there; whose certificate it is they do not ask
 * @param credentials present if the server requires a client certificate
 */
public record ClientAddress(int port, boolean tls, Optional<TlsFiles> credentials) {
    public ClientAddress(int port, boolean tls) {
        this(port, tls, Optional.empty());
    }
}

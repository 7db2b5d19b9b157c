package io.kvorum.spi.client;

import io.kvorum.api.rpc.Services;
import io.kvorum.spi.Experimental;
import java.time.Duration;
import java.util.List;

/**
 * One protocol for clients. {@code create} only registers it (with the listener that it may share with others); then
 * {@link #bind}, {@link #beginMonitoring}, and {@link #serve} follow in this order on the starting thread. At shutdown, other
 * threads call {@link #drain} and then {@link #close}. All may block.
 */
public interface ClientTransport extends AutoCloseable {
    /**
     * Runs two transports as one, for example one on UDP and one on TCP. Each step goes to {@code first}, and then to {@code second}.
     * Unless both {@linkplain #countsCalls count their calls}, the server counts those of both, so both or neither should.
     *
     * @since 1.16
     */
    @Experimental
    static ClientTransport both(ClientTransport first, ClientTransport second) {
        return new TransportPair(first, second);
    }

    /**
     * Opens the sockets. Connections are accepted and wait (R394, C74, CLI-6).
     *
     * @throws io.kvorum.spi.ComponentException if an address cannot be bound; names it (CLI-7)
     */
    void bind();

    /** Where it takes calls, as URLs; ports that were asked for as 0 are resolved. After {@code bind}. */
    List<String> boundUrls();

    /** Whether the connections to an address are encrypted. */
    enum Encryption {
        TLS,
        NONE,
        UNKNOWN
    }

    /** The encryption at one of the {@link #boundUrls()}, for the startup log. The default knows only etcd's schemes. Since SPI 1.7. */
    default Encryption encryption(String url) {
        return switch (url.split(":", 2)[0]) {
            case "https", "unixs" -> Encryption.TLS;
            case "http", "unix" -> Encryption.NONE;
            default -> Encryption.UNKNOWN;
        };
    }

    /**
     * Whether the transport counts its calls in the {@code grpc_server_} metrics itself. If not, the server counts them.
     *
     * @since 1.16
     */
    @Experimental
    default boolean countsCalls() {
        return false;
    }

    /**
     * The services are there, while the member may still look for its cluster: who asks about the member itself, at an
     * address for that alone, may be answered from now on. Between {@code bind} and {@code serve}, or not at all.
     */
    default void beginMonitoring(Services services) {}

    /** Begins to answer, those who waited first. A service that is not there is answered "unimplemented". */
    void serve(Services services);

    /** Takes no more calls, ends streams, and waits for the calls under way, at most for {@code limit}; ends the rest (CLI-8). */
    void drain(Duration limit);

    /** Closes everything at once; may be repeated, also without {@code bind} (CLI-9). */
    @Override
    void close();
}

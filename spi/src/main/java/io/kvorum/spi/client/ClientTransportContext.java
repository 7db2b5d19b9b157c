package io.kvorum.spi.client;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.ServiceLookup;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.tls.TlsIdentity;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** What the server lends a client transport. */
public interface ClientTransportContext {
    NodeRuntime runtime();

    /** Where clients connect, and what is spoken there. */
    List<Endpoint> endpoints();

    /** Largest request in bytes, etcd's {@code max-request-bytes}; messages may be {@link #MESSAGE_OVERHEAD} larger. */
    int requestBytesMax();

    /** How much larger than {@link #requestBytesMax()} a message may be before the transport refuses it (R60). */
    int MESSAGE_OVERHEAD = 512 * 1024;

    /**
     * One instance per node: the first caller's supplier makes it. So two transports that do not know one another share
     * a listener. An instance that is {@link AutoCloseable} is closed with the node, after all transports.
     */
    <T> T shared(Class<T> type, Supplier<T> supplier);

    /** The certificate and TLS settings for clients, even if no endpoint uses them; empty if there is no certificate. Since SPI 1.7. */
    default Optional<TlsIdentity> tls() {
        return endpoints().stream().flatMap(endpoint -> endpoint.tls().stream()).findFirst();
    }

    /**
     * Creates a transport whose sockets the {@link ListenerService} runs, for the factory to return. Since SPI 1.7.
     *
     * @param handlers creates the handler of each connection, on that connection's thread
     * @throws ComponentException if the class path has no listener service
     */
    default ClientTransport listen(ListenUrls urls, Function<Connection, ConnectionHandler> handlers) {
        return listenerService(urls).listen(this, urls, handlers);
    }

    /**
     * Like {@link #listen}, for a protocol in which the server speaks first. The handler is created as soon as the client has connected
     * and completed any TLS handshake, and can write at once. To drop silent clients, it must {@linkplain Connection#schedule set a timer}.
     *
     * @since 1.13
     */
    default ClientTransport listenAndGreet(ListenUrls urls, Function<Connection, ConnectionHandler> handlers) {
        return listenerService(urls).listenAndGreet(this, urls, handlers);
    }

    private static ListenerService listenerService(ListenUrls urls) {
        return ServiceLookup.ofClassPath().find(ListenerService.class).stream()
                .findFirst()
                .orElseThrow(() -> new ComponentException("cannot listen on " + urls
                        + ": add the dependency io.kvorum:kvorum-transport-netty to the server or the test"));
    }
}

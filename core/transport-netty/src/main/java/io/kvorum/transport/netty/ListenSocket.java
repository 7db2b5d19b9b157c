package io.kvorum.transport.netty;

import io.kvorum.spi.client.Endpoint;
import io.kvorum.spi.client.Endpoint.Traffic;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.transport.netty.tls.TlsListener;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.SslHandler;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/** One socket and its endpoints: one, or one in plain text and one by TLS (H3). */
final class ListenSocket {
    private final ListenAddress address;
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final Map<Traffic, List<ProtocolGate>> gates = new EnumMap<>(Traffic.class);
    private Optional<TlsListener> tls = Optional.empty();

    private ListenSocket(ListenAddress address) {
        this.address = address;
    }

    /** The sockets that endpoints need. */
    static List<ListenSocket> of(List<Endpoint> endpoints) {
        List<ListenSocket> sockets = new ArrayList<>();
        for (Endpoint endpoint : endpoints) {
            ListenAddress address = ListenAddress.of(endpoint.url());
            ListenSocket socket = sockets.stream()
                    .filter(known -> known.address.sharesSocketWith(address) && known.hasRoomFor(endpoint))
                    .findFirst()
                    .orElseGet(() -> {
                        ListenSocket made = new ListenSocket(address);
                        sockets.add(made);
                        return made;
                    });
            socket.endpoints.add(endpoint);
        }
        return sockets;
    }

    /** Two of the same kind on one port are a mistake, which the second socket tells by its failure. */
    private boolean hasRoomFor(Endpoint endpoint) {
        return endpoints.stream()
                .noneMatch(known -> known.tls().isPresent() == endpoint.tls().isPresent());
    }

    ListenAddress address() {
        return address;
    }

    /** Decides who speaks here, before connections come. */
    void prepare(Map<Traffic, List<ProtocolGate>> announced, Executor handshakes, Metrics metrics) {
        gates.putAll(announced);
        tls = endpoints.stream()
                .filter(endpoint -> endpoint.tls().isPresent())
                .findFirst()
                .map(endpoint -> new TlsListener(
                        "client",
                        endpoint.tls().orElseThrow(),
                        spoken(endpoint).stream()
                                .map(gate -> gate.protocol().applicationProtocol())
                                .toList(),
                        handshakes,
                        metrics));
    }

    /** Who decrypts; empty if all is plain text. */
    Optional<TlsListener> tls() {
        return tls;
    }

    boolean hasPlainText() {
        return endpoints.stream().anyMatch(endpoint -> endpoint.tls().isEmpty());
    }

    /** The protocols of a connection that has begun to speak. */
    List<ProtocolGate> spokenOn(Channel connection) {
        SslHandler ssl = connection.pipeline().get(SslHandler.class);
        boolean encrypted = ssl != null;
        // After ALPN has chosen HTTP/2, anything but its preface is an error (RFC 9113, section 3.4).
        boolean http2 = encrypted && ApplicationProtocolNames.HTTP_2.equals(ssl.applicationProtocol());
        return endpoints.stream()
                .filter(endpoint -> endpoint.tls().isPresent() == encrypted)
                .findFirst()
                .map(this::spoken)
                .orElse(List.of())
                .stream()
                .filter(gate -> !http2
                        || ApplicationProtocolNames.HTTP_2.equals(
                                gate.protocol().applicationProtocol()))
                .toList();
    }

    private List<ProtocolGate> spoken(Endpoint endpoint) {
        return gates.entrySet().stream()
                .filter(entry -> endpoint.traffic().contains(entry.getKey()))
                .flatMap(entry -> entry.getValue().stream())
                .toList();
    }

    /** The URLs where calls are taken, with the port that was picked; none if there are only pages for monitoring. */
    List<String> urls(SocketAddress bound) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.traffic().contains(Traffic.GRPC)
                        || endpoint.traffic().contains(Traffic.HTTP))
                .map(endpoint -> new ListenAddress(endpoint.url(), address.address()).boundAs(bound))
                .toList();
    }
}

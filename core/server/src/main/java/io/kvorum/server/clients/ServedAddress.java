package io.kvorum.server.clients;

import io.kvorum.spi.client.ClientTransport.Encryption;
import io.kvorum.spi.client.Endpoint;
import io.kvorum.spi.client.Endpoint.Traffic;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An address where clients are served.
 *
 * @param url with the port that was picked
 * @param traffic what is spoken there, in etcd's words: {@code grpc}, {@code http} or {@code grpc+http}
 */
public record ServedAddress(String url, String traffic, Encryption encryption) {
    /**
     * What is spoken at an address that some transports take calls at.
     *
     * @param transports their names
     * @param endpoints what the configuration wants to be spoken where
     */
    static ServedAddress of(
            String url, Encryption encryption, Collection<String> transports, List<Endpoint> endpoints) {
        List<Endpoint> here = endpoints.stream()
                .filter(endpoint -> isBoundAs(endpoint.url(), url))
                .toList();
        Stream<String> spoken = transports.stream()
                .map(ServedAddress::protocolOf)
                .filter(name -> here.isEmpty()
                        || !isKindOfTraffic(name)
                        || here.stream().anyMatch(e -> wants(e, name)));
        return new ServedAddress(url, spoken.sorted().collect(Collectors.joining("+")), encryption);
    }

    /** A transport is named after its protocol, except for the second implementation of gRPC. */
    static String protocolOf(String transport) {
        return transport.equals("grpc-direct") ? "grpc" : transport;
    }

    /** Port 0 has become the one that was picked. */
    private static boolean isBoundAs(String wanted, String bound) {
        return wanted.equals(bound)
                || wanted.endsWith(":0") && bound.startsWith(wanted.substring(0, wanted.length() - 1));
    }

    /** Transports of other names speak what they want, at whatever address they take. */
    private static boolean isKindOfTraffic(String transport) {
        return Stream.of(Traffic.values()).anyMatch(traffic -> nameOf(traffic).equals(transport));
    }

    private static boolean wants(Endpoint endpoint, String transport) {
        return endpoint.traffic().stream().anyMatch(traffic -> nameOf(traffic).equals(transport));
    }

    private static String nameOf(Traffic traffic) {
        return traffic.name().toLowerCase(Locale.ROOT);
    }
}

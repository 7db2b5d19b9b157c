package io.kvorum.spi.client;

import io.kvorum.spi.tls.TlsIdentity;
import java.util.Optional;
import java.util.Set;

/**
 * An address where clients connect.
 *
 * @param url such as {@code https://10.0.0.1:2379} or {@code unix:///run/kvorum.sock}; port 0 picks a free one. Two endpoints may
 *     have the same host and port, one with TLS and one without (H3)
 * @param traffic what is spoken there
 * @param tls there if and only if the URL's scheme is {@code https} or {@code unixs}
 */
public record Endpoint(String url, Set<Traffic> traffic, Optional<TlsIdentity> tls) {
    /** What clients may want at an address. */
    public enum Traffic {
        /** The services, by gRPC. */
        GRPC,
        /** The services by HTTP and JSON, and the pages about the member. */
        HTTP,
        /** Metrics and health alone, also while the member looks for its cluster. */
        METRICS
    }

    public Endpoint {
        traffic = Set.copyOf(traffic);
        boolean secure = url.startsWith("https:") || url.startsWith("unixs:");
        if (secure != tls.isPresent()) {
            throw new IllegalArgumentException(url + (secure ? " needs" : " does not use") + " a TLS identity");
        }
    }

    /** An address in plain text for all services. */
    public static Endpoint plain(String url) {
        return new Endpoint(url, Set.of(Traffic.GRPC, Traffic.HTTP), Optional.empty());
    }
}

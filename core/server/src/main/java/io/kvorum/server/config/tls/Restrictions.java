package io.kvorum.server.config.tls;

import io.kvorum.net.ServerUrl;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.config.setting.TransportSecurity;
import io.kvorum.server.config.setting.UrlList;
import io.kvorum.server.config.source.Findings;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.Port;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses settings that restrict which clients or peers may connect, if no listener would enforce them. */
public final class Restrictions {
    private final Config values;
    private final Findings findings;

    public Restrictions(Config values, Findings findings) {
        this.values = values;
        this.findings = findings;
    }

    /** Flags that unset the restrictions on clients, for a command that takes a member's settings but does not listen. */
    public static List<String> clearingFlags() {
        return of(TransportSecurity.CLIENTS)
                .map(key -> "--" + key.name() + "=" + key.defaultValue().orElseThrow())
                .toList();
    }

    private static Stream<ConfigKey<?>> of(TransportSecurity side) {
        return Stream.of(
                side.clientCertificates(),
                side.authorities(),
                side.revocations(),
                side.allowedNames(),
                side.allowedHosts());
    }

    /** Takes the selected plug-ins' settings, because a client transport's own TLS listener enforces the restrictions too. */
    public void check(Map<Part, Config> parts) {
        boolean servesClients = hasTls(MemberSettings.LISTEN_CLIENT_HTTP_URLS)
                || parts.entrySet().stream().anyMatch(part -> hasTls(part.getKey(), part.getValue()));
        // A CA bundle can be meant for the metrics port alone, but that port authenticates no client of the store.
        boolean servesMetrics = hasTls(MemberSettings.LISTEN_METRICS_URLS)
                && !values.get(TransportSecurity.CLIENTS.clientCertificates());
        check(TransportSecurity.CLIENTS, MemberSettings.LISTEN_CLIENT_URLS, servesClients || servesMetrics);
        if (!values.get(PartSettings.PEER_TRANSPORT).equals("none") && !hasOnlyLocalPeerPort()) {
            check(TransportSecurity.PEERS, MemberSettings.LISTEN_PEER_URLS, false);
        }
    }

    /** A sole member is often given the peer settings of a cluster, but keeps the default URL, which no other machine reaches. */
    private boolean hasOnlyLocalPeerPort() {
        return values.get(MemberSettings.LISTEN_PEER_URLS).urls().stream()
                .map(ServerUrl::parse)
                .allMatch(url -> url.isLoopback() && !url.isSecure());
    }

    private boolean hasTls(ConfigKey<UrlList> listen) {
        return values.get(listen).urls().stream().anyMatch(UrlList::isSecure);
    }

    private static boolean hasTls(Part part, Config config) {
        return part.port() == Port.CLIENT_TRANSPORT
                && part.configKeys().stream()
                        .anyMatch(key -> config.get(key) instanceof ListenUrls listen
                                && listen.urls().stream().anyMatch(listen::usesTls));
    }

    private void check(TransportSecurity side, ConfigKey<UrlList> listen, boolean otherTlsListener) {
        String given = of(side).filter(
                        key -> !values.get(key).equals(key.defaultValue().orElseThrow()))
                .map(key -> "--" + key.name())
                .collect(Collectors.joining(" with "));
        if (given.isEmpty()) {
            return;
        }
        if (!hasTls(listen) && !otherTlsListener) {
            findings.refuse(given + " applies to no listener, because --" + listen.name()
                    + " has no https URL; use one, or remove the restriction");
        } else if (values.get(side.authorities()).isEmpty()) {
            findings.refuse(given + " requires --" + side.authorities().name()
                    + "; set it to the CA that issues the certificates, or to the system's CA bundle to admit a"
                    + " certificate from any public CA");
        }
    }
}

package io.kvorum.server.config.tls;

import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.TransportSecurity;
import io.kvorum.server.config.setting.UrlList;
import io.kvorum.server.directory.DataDirectory;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.tls.TlsIdentity;
import io.kvorum.tls.FileIdentity;
import io.kvorum.tls.KeyPairFiles;
import io.kvorum.tls.SelfSignedCertificate;
import io.kvorum.tls.TlsSettings;
import io.kvorum.tls.Trust;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Who this member is for those who connect by TLS, and for those to whom it connects. Reads the files that the settings name, and
 * makes certificates if they ask for that; all methods block, and throw {@link ComponentException} with the name of a file that
 * cannot be used.
 */
public final class TlsIdentities {
    private final Config values;
    private final Path madeCertificates;
    private final TlsSides sides;

    /**
     * For a member with these settings.
     *
     * @param dataDirectory where it keeps the certificates that it makes; made if missing
     */
    public TlsIdentities(Config values, String dataDirectory) {
        this.values = values;
        this.madeCertificates = Path.of(dataDirectory, DataDirectory.CERTIFICATES);
        this.sides = new TlsSides(values);
    }

    /** What clients meet; empty if there is no certificate, so that they can only connect in plain text. */
    public Optional<TlsIdentity> clientPort() {
        return certificate(
                        TransportSecurity.CLIENTS,
                        "client",
                        MemberSettings.LISTEN_CLIENT_URLS,
                        MemberSettings.LISTEN_CLIENT_HTTP_URLS,
                        MemberSettings.LISTEN_METRICS_URLS)
                .map(files -> FileIdentity.read(sides.clientPort().showing(files)));
    }

    /** What members meet that connect; empty if there is no certificate. */
    public Optional<TlsIdentity> peerPort() {
        return peerCertificate().map(files -> FileIdentity.read(sides.peerPort().showing(files)));
    }

    /** This member for others with {@code https} URLs, which there may be even if its own are not. */
    public TlsIdentity towardsPeers() {
        Optional<KeyPairFiles> own = peerCertificate();
        boolean selfSigned =
                own.isPresent() && sides.own(TransportSecurity.PEERS).isEmpty();
        TlsSettings settings = sides.connectingToPeers(own, selfSigned);
        // Where nothing is said of certificates none is likely to be met: the machine's authorities are many.
        boolean likely = settings.own().isPresent() || settings.trust() instanceof Trust.Authorities;
        return likely ? FileIdentity.read(settings) : FileIdentity.atFirstUse(settings);
    }

    /** This member for the discovery service. */
    public TlsIdentity towardsDiscovery() {
        return FileIdentity.atFirstUse(sides.connectingToDiscovery());
    }

    /** Whether the discovery service is reached by TLS where its address does not say. */
    public boolean discoversByTls() {
        return !values.get(ClusterSettings.DISCOVERY_INSECURE_TRANSPORT)
                || !values.get(ClusterSettings.DISCOVERY_CERT).isEmpty()
                || !values.get(ClusterSettings.DISCOVERY_CACERT).isEmpty();
    }

    private Optional<KeyPairFiles> peerCertificate() {
        return certificate(TransportSecurity.PEERS, "peer", MemberSettings.LISTEN_PEER_URLS);
    }

    @SafeVarargs
    private Optional<KeyPairFiles> certificate(TransportSecurity side, String directory, ConfigKey<UrlList>... listen) {
        Optional<KeyPairFiles> given = sides.own(side);
        if (given.isPresent() || !values.get(side.automatic())) {
            return given;
        }
        List<String> hosts = List.of(listen).stream()
                .flatMap(key -> values.get(key).urls().stream())
                .filter(url -> !UrlList.isUnix(url))
                .map(url -> UrlList.host(url).replaceAll("[\\[\\]]", ""))
                .distinct()
                .toList();
        return Optional.of(SelfSignedCertificate.in(
                madeCertificates.resolve(directory),
                side.automatic().name(),
                hosts,
                values.get(TransportSecurity.SELF_SIGNED_YEARS)));
    }
}

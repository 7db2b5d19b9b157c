package io.kvorum.server.config;

import io.kvorum.engine.config.PeerTrust;
import io.kvorum.net.tls.PemFile;
import io.kvorum.net.tls.WrongFileException;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.TransportSecurity;
import io.kvorum.server.config.setting.UrlList;
import io.kvorum.spi.config.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;

/** Derives from the settings which processes the peer port accepts. A transport that ignores these settings does not start. */
record PeerTrustRule(Config values) {
    /** May read the CA bundles. */
    PeerTrust decide() {
        String peerCas = values.get(TransportSecurity.PEERS.authorities());
        String clientCas = values.get(TransportSecurity.CLIENTS.authorities());
        if (peerCas.isEmpty()
                || !values.get(MemberSettings.LISTEN_PEER_URLS).urls().stream().allMatch(UrlList::isSecure)) {
            return PeerTrust.ANYONE;
        }
        return hasAllowedNames() || clientCas.isEmpty() || !coversClients(peerCas, clientCas)
                ? PeerTrust.MEMBERS_ONLY
                : PeerTrust.CLIENTS_TOO;
    }

    /** A list of only commas and spaces restricts nothing. */
    private boolean hasAllowedNames() {
        String names =
                values.get(TransportSecurity.PEERS.allowedNames()) + values.get(TransportSecurity.PEERS.allowedHosts());
        return !names.replace(",", "").isBlank();
    }

    /** Whether a client CA is one of the peer CAs, or was issued by one. */
    private static boolean coversClients(String peerFile, String clientFile) {
        try {
            List<X509Certificate> peerCas = certificates(peerFile);
            return certificates(clientFile).stream()
                    .anyMatch(client -> peerCas.stream().anyMatch(peer -> covers(peer, client)));
        } catch (IOException | WrongFileException reportedByTheListener) {
            return true;
        }
    }

    private static boolean covers(X509Certificate peerCa, X509Certificate clientCa) {
        if (peerCa.getPublicKey().equals(clientCa.getPublicKey())) {
            return true;
        }
        if (!peerCa.getSubjectX500Principal().equals(clientCa.getIssuerX500Principal())) {
            return false;
        }
        try {
            clientCa.verify(peerCa.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    private static List<X509Certificate> certificates(String file) throws IOException, WrongFileException {
        Path path = Path.of(file);
        return new PemFile(file, path, Files.readAllBytes(path)).certificates();
    }
}

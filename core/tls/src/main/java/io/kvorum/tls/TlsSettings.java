package io.kvorum.tls;

import java.util.List;
import java.util.Optional;

/**
 * What one side of TLS connections is made of.
 *
 * @param own shown to the other side; a listener must have it
 * @param trust who vouches for the other side
 * @param clientCertificateRequired whether a listener refuses clients without a certificate; without effect for clients
 * @param revocations serial numbers that nobody may show any more, in the other side's whole chain (C23)
 * @param rules what the other side's certificate must keep besides
 * @param versions of the protocol
 */
public record TlsSettings(
        Optional<KeyPairFiles> own,
        Trust trust,
        boolean clientCertificateRequired,
        Optional<NamedFile> revocations,
        List<CertificateRule> rules,
        TlsVersions versions) {
    public TlsSettings {
        rules = List.copyOf(rules);
    }

    /** A client that knows its server by an authority, and shows no certificate. */
    public static TlsSettings client(Trust trust) {
        return new TlsSettings(Optional.empty(), trust, false, Optional.empty(), List.of(), TlsVersions.DEFAULT);
    }

    /** The same side with a certificate of its own. */
    public TlsSettings showing(KeyPairFiles files) {
        return new TlsSettings(Optional.of(files), trust, clientCertificateRequired, revocations, rules, versions);
    }
}

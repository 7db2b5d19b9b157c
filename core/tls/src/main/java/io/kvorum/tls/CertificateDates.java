package io.kvorum.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes certificates that have expired or are not valid yet. */
final class CertificateDates {
    private CertificateDates() {}

    /** The predicate of a sentence about the certificate, such as "expired on …"; empty while it is valid. */
    static Optional<String> problem(X509Certificate certificate) {
        Instant now = Instant.now();
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (end.isBefore(now)) {
            return Optional.of("expired on " + end);
        }
        return start.isAfter(now) ? Optional.of("is not valid before " + start) : Optional.empty();
    }

    /** The JDK does not check the dates of a trusted certificate, so only programs that do would reveal the problem. */
    static Optional<String> bundleWarning(NamedFile bundle, List<X509Certificate> trusted) {
        String invalid = trusted.stream()
                .flatMap(ca -> problem(ca).map(dates -> "\"" + ca.getSubjectX500Principal() + "\" " + dates).stream())
                .collect(Collectors.joining(", "));
        return invalid.isEmpty()
                ? Optional.empty()
                : Optional.of("in " + bundle + ", the CA certificate " + invalid
                        + ": this member still trusts it, but etcd's clients do not; replace or remove it");
    }
}

package io.kvorum.net.tls;

import io.kvorum.net.tls.TrustAnchors.Purpose;
import io.kvorum.spi.tls.InvalidDates;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertPathValidatorException.Reason;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.PKIXCertPathChecker;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rejects a path that exceeds the limits of one of its CAs, so that the path builder tries another one. */
final class PathLimits extends PKIXCertPathChecker {
    private static final String ANY_PURPOSE = "2.5.29.37.0";
    private static final int KEY_CERT_SIGN = 5;

    private final X509Certificate anchor;
    private final Purpose purpose;
    private final @Nullable String host;
    private final Consumer<CertificateException> onViolation;

    /** From the anchor downwards. Immutable, because the builder works with shallow clones. */
    private List<X509Certificate> path = List.of();

    /** @param onViolation receives the reason, which the builder does not report */
    PathLimits(
            X509Certificate anchor,
            Purpose purpose,
            @Nullable String host,
            Consumer<CertificateException> onViolation) {
        this.anchor = anchor;
        this.purpose = purpose;
        this.host = host;
        this.onViolation = onViolation;
    }

    @Override
    public void init(boolean forward) {
        path = List.of(anchor);
    }

    @Override
    public boolean isForwardCheckingSupported() {
        return false;
    }

    @Override
    public Set<String> getSupportedExtensions() {
        return Set.of();
    }

    /** Checks the path so far; a longer one cannot undo a violation. */
    @Override
    public void check(Certificate next, Collection<String> unresolved) throws CertPathValidatorException {
        path = Stream.concat(path.stream(), Stream.of(HiddenConstraints.reveal((X509Certificate) next)))
                .toList();
        try {
            for (int i = 0; i < path.size() - 1; i++) {
                checkCa(path.get(i), path.subList(i + 1, path.size()));
            }
        } catch (CertificateException violated) {
            onViolation.accept(violated);
            throw new CertPathValidatorException(violated);
        }
    }

    private void checkCa(X509Certificate ca, List<X509Certificate> below) throws CertificateException {
        checkOwnLimits(ca, purpose);
        // Version 1 has no extensions.
        int intermediatesMax = ca.getVersion() < 3 ? Integer.MAX_VALUE : ca.getBasicConstraints();
        if (intermediatesMax < 0 || ca.getKeyUsage() != null && !ca.getKeyUsage()[KEY_CERT_SIGN]) {
            throw violation(ca, "is not allowed to sign certificates", PKIXReason.NOT_CA_CERT);
        }
        if (below.size() - 1 > intermediatesMax) {
            throw violation(ca, "has a path length limit of " + intermediatesMax, PKIXReason.PATH_TOO_LONG);
        }
        try {
            Optional<GeneralName> forbidden = NameConstraints.of(ca)
                    .flatMap(constraints -> namesIn(below).stream()
                            .filter(name -> !constraints.permit(name))
                            .findFirst());
            if (forbidden.isPresent()) {
                String predicate = "has name constraints that do not permit \"" + forbidden.get() + "\"";
                throw violation(ca, predicate, PKIXReason.INVALID_NAME);
            }
        } catch (IllegalArgumentException malformed) {
            throw violation(ca, "has name constraints that cannot be checked: " + malformed, PKIXReason.INVALID_NAME);
        }
    }

    private List<GeneralName> namesIn(List<X509Certificate> certificates) {
        List<GeneralName> names = new ArrayList<>();
        certificates.forEach(certificate -> names.addAll(GeneralName.allOf(certificate)));
        // The host may have matched the common name.
        if (host != null) {
            names.add(GeneralName.ofHost(host));
        }
        return names;
    }

    /** Checks the limits that do not depend on the path. */
    static void checkOwnLimits(X509Certificate certificate, Purpose purpose) throws CertificateException {
        Optional<InvalidDates> dates = InvalidDates.of(certificate);
        if (dates.isPresent()) {
            Reason reason = dates.get().expired() ? BasicReason.EXPIRED : BasicReason.NOT_YET_VALID;
            throw violation(certificate, dates.get().description(), reason);
        }
        List<String> purposes = certificate.getExtendedKeyUsage();
        if (purposes != null && !purposes.contains(purpose.oid) && !purposes.contains(ANY_PURPOSE)) {
            throw violation(
                    certificate, "has an extended key usage without " + purpose.label, PKIXReason.INVALID_KEY_USAGE);
        }
        // Bouncy Castle also reports some of the standard extensions.
        if (certificate.hasUnsupportedCriticalExtension()
                && !certificate.getCriticalExtensionOIDs().stream().allMatch(oid -> oid.startsWith("2.5.29."))) {
            throw violation(certificate, "has an unknown critical extension", PKIXReason.UNRECOGNIZED_CRIT_EXT);
        }
    }

    /** TLS libraries derive their alert from the cause. The other side chooses some of the names, and the message is logged. */
    static CertificateException violation(X509Certificate certificate, String predicate, Reason reason) {
        String message = ("the certificate \"" + certificate.getSubjectX500Principal() + "\" " + predicate)
                .replaceAll("\\p{Cntrl}", "?");
        return new CertificateException(message, new CertPathValidatorException(message, null, null, -1, reason));
    }
}

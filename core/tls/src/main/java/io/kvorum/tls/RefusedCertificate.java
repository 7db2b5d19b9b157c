package io.kvorum.tls;

import io.kvorum.spi.tls.InvalidDates;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertPathValidatorException.Reason;
import java.security.cert.CertificateException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/**
 * Reports a rejected peer certificate. The message names the certificate and the reason in one sentence. The TLS
 * library derives the alert that it sends from the cause.
 */
final class RefusedCertificate extends CertificateException {
    private static final long serialVersionUID = 1L;

    /** Names are truncated because the peer controls them and they are logged. */
    private static final int NAME_MAX = 200;

    private RefusedCertificate(X509Certificate presented, String reason, Throwable cause) {
        super(
                "certificate " + name(presented.getSubjectX500Principal()) + " issued by "
                        + name(presented.getIssuerX500Principal()) + ": " + reason,
                cause);
    }

    private static String name(X500Principal principal) {
        String name = principal.toString().replaceAll("\\p{Cntrl}", "?");
        return '"' + (name.length() > NAME_MAX ? name.substring(0, NAME_MAX) + "…" : name) + '"';
    }

    /** The peer's certificate, or a CA certificate in its chain, is on a revocation list (C23). */
    static RefusedCertificate revoked(X509Certificate presented, X509Certificate revoked) {
        String reason =
                "transport: certificate serial " + revoked.getSerialNumber().toString(16) + " revoked";
        return new RefusedCertificate(
                presented, reason, new CertPathValidatorException(reason, null, null, -1, BasicReason.REVOKED));
    }

    /** The certificate violates a {@link CertificateRule}. */
    static RefusedCertificate byRule(X509Certificate presented, CertificateException violation) {
        return new RefusedCertificate(presented, violation.getMessage(), null);
    }

    /** The chain has no trusted CA, or is not valid for this usage, time or host. */
    static RefusedCertificate byAuthorities(X509Certificate[] chain, CertificateException rejection) {
        // Java sends the specific alert for a path validation failure only if that exception is the direct cause.
        Throwable cause = rejection.getCause() instanceof CertPathValidatorException path ? path : rejection;
        return new RefusedCertificate(chain[0], reason(chain, rejection), cause);
    }

    private static String reason(X509Certificate[] chain, CertificateException rejection) {
        for (int i = 0; i < chain.length; i++) {
            X509Certificate certificate = chain[i];
            String which = i == 0 ? "it " : "its CA certificate " + name(certificate.getSubjectX500Principal()) + " ";
            Optional<InvalidDates> dates = InvalidDates.of(certificate);
            if (dates.isPresent()) {
                return which + dates.get().description();
            }
        }
        Throwable root = rejection;
        while (root.getCause() != null) {
            if (isUnknownAuthority(root)) {
                break;
            }
            root = root.getCause();
        }
        return isUnknownAuthority(root) ? "signed by an unknown authority" : String.valueOf(root.getMessage());
    }

    private static boolean isUnknownAuthority(Throwable failure) {
        if (failure instanceof CertPathValidatorException path) {
            Reason reason = path.getReason();
            // An invalid signature indicates another CA with the same name, or an old key of the same CA.
            return reason == PKIXReason.NO_TRUST_ANCHOR || reason == BasicReason.INVALID_SIGNATURE;
        }
        return failure instanceof CertPathBuilderException;
    }
}

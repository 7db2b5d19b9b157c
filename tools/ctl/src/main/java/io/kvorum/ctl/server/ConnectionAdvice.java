package io.kvorum.ctl.server;

import io.kvorum.cli.Invocation;
import io.kvorum.formats.PemText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/**
 * Tells the user what to do about a failure to connect.
 *
 * @param directory the working directory
 * @param certificateFile the value of {@code --cert}; empty for none
 */
record ConnectionAdvice(Path directory, String certificateFile) {
    private static final String RENEW = ". Renew it, or check the clock of this machine";

    /** Also replaces Java's obscure message for a certificate from an unknown CA. */
    String addTo(String reason) {
        int unknown = reason.indexOf("PKIX path building failed");
        if (unknown >= 0) {
            return reason.substring(0, unknown)
                    + "the server's certificate is signed by an unknown CA. Pass the CA bundle with --cacert=FILE";
        }
        if (reason.contains("\" expired on ") || reason.contains("\" is not valid before ")) {
            return reason + RENEW;
        }
        if (reason.contains("rejected this side's certificate")) {
            return reason + ownInvalidDates().map(dates -> ". " + dates + RENEW).orElse(". Check --cert");
        }
        return reason + ". Use --endpoints=HOST:PORT to connect to other servers";
    }

    /** The server's alert carries no date, and the JDK's server sends the same alert for every reason. */
    private Optional<String> ownInvalidDates() {
        Path file = Invocation.file(directory, certificateFile);
        if (!Files.isRegularFile(file)) { // A pipe can be read only once.
            return Optional.empty();
        }
        try {
            for (PemText.Block block : PemText.of(Files.readAllBytes(file)).blocks()) {
                if (block.isCertificate()) {
                    X509Certificate own = (X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(block.content()));
                    String name = "The certificate \"" + own.getSubjectX500Principal() + "\" in --cert";
                    if (own.getNotAfter().toInstant().isBefore(Instant.now())) {
                        return Optional.of(
                                name + " expired on " + own.getNotAfter().toInstant());
                    }
                    if (own.getNotBefore().toInstant().isAfter(Instant.now())) {
                        return Optional.of(name + " is not valid before "
                                + own.getNotBefore().toInstant());
                    }
                }
            }
            return Optional.empty();
        } catch (IOException | CertificateException | IllegalArgumentException changedMeanwhile) {
            return Optional.empty();
        }
    }
}

package io.kvorum.ctl.server;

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

/** Checks the dates of the client's own certificate. A server's alert carries no date, and the JDK sends one alert for every reason. */
public final class ClientCertificate {
    static final String RENEW = ". Renew it, or check the clock of this machine";
    static final String CHECK_CLOCKS = ". Check the clocks of this machine and of the issuer";

    private ClientCertificate() {}

    /**
     * Names the first certificate in the file that has expired or is not valid yet, with its date and a remedy.
     *
     * @param flag the flag that selected the file
     * @return empty if there is none, or if the file cannot be read again
     */
    public static Optional<String> invalidDates(Path file, String flag) {
        if (!Files.isRegularFile(file)) { // A pipe can be read only once.
            return Optional.empty();
        }
        try {
            for (PemText.Block block : PemText.of(Files.readAllBytes(file)).blocks()) {
                if (block.isCertificate()) {
                    X509Certificate own = (X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(block.content()));
                    String name = "The certificate \"" + own.getSubjectX500Principal() + "\" in " + flag;
                    Instant start = own.getNotBefore().toInstant();
                    Instant end = own.getNotAfter().toInstant();
                    if (end.isBefore(Instant.now())) {
                        return Optional.of(name + " expired on " + end + RENEW);
                    }
                    if (start.isAfter(Instant.now())) {
                        return Optional.of(name + " is not valid before " + start + CHECK_CLOCKS);
                    }
                }
            }
            return Optional.empty();
        } catch (IOException | CertificateException | IllegalArgumentException changedMeanwhile) {
            return Optional.empty();
        }
    }
}

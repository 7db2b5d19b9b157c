package io.kvorum.ctl.server;

import io.kvorum.cli.Invocation;
import java.nio.file.Path;

/**
 * Tells the user what to do about a failure to connect.
 *
 * @param directory the working directory
 * @param certificateFile the value of {@code --cert}; empty for none
 */
record ConnectionAdvice(Path directory, String certificateFile) {
    /** Also replaces Java's obscure message for a certificate from an unknown CA. */
    String addTo(String reason) {
        int unknown = reason.indexOf("PKIX path building failed");
        if (unknown >= 0) {
            return reason.substring(0, unknown)
                    + "the server's certificate is signed by an unknown CA. Pass the CA bundle with --cacert=FILE";
        }
        if (reason.contains("\" expired on ")) {
            return reason + ClientCertificate.RENEW;
        }
        if (reason.contains("\" is not valid before ")) {
            return reason + ClientCertificate.CHECK_CLOCKS;
        }
        if (reason.contains("rejected this side's certificate")) {
            Path file = Invocation.file(directory, certificateFile);
            return reason + ". "
                    + ClientCertificate.invalidDates(file, "--cert").orElse("Check --cert");
        }
        return reason + ". Use --endpoints=HOST:PORT to connect to other servers";
    }
}

package io.kvorum.ctl.server;

import io.kvorum.client.http2.CertificateRequest;
import io.kvorum.spi.tls.HandshakeFailure;
import io.kvorum.spi.tls.InvalidDates;
import java.security.cert.CertPathBuilderException;
import java.util.Optional;

/** Tells the user what to do about a failure to connect. The commands of the two APIs have different TLS flags. */
public enum ConnectionAdvice {
    V2("--ca-file", "--cert-file", "--key-file"),
    V3("--cacert", "--cert", "--key");

    private final String caFlag;
    private final String certificateFlag;
    private final String keyFlag;

    ConnectionAdvice(String caFlag, String certificateFlag, String keyFlag) {
        this.caFlag = caFlag;
        this.certificateFlag = certificateFlag;
        this.keyFlag = keyFlag;
    }

    /**
     * Adds a remedy to the failure's reason, and replaces Java's obscure message for a server certificate from an unknown CA.
     *
     * @return empty if the failure is not caused by a certificate
     */
    public Optional<String> forCertificate(String reason, Throwable failure) {
        if (isUnknownServerCa(failure)) {
            String java = HandshakeFailure.reason(failure).orElse(reason);
            return Optional.of(reason.replace(java, "the server's certificate is signed by an unknown CA")
                    + ". Pass the CA bundle with " + caFlag + "=FILE");
        }
        return HandshakeFailure.invalidDates(failure)
                .map(ConnectionAdvice::remedy)
                .or(() -> CertificateRequest.in(failure).map(this::remedy))
                .map(remedy -> reason + ". " + remedy);
    }

    private static boolean isUnknownServerCa(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertPathBuilderException) {
                return true;
            }
        }
        return false;
    }

    private String remedy(CertificateRequest request) {
        return switch (request.outcome()) {
            case NO_CERTIFICATE ->
                "If the server requires one, pass it with " + certificateFlag + "=FILE " + keyFlag + "=FILE";
            case UNKNOWN_CA ->
                "Pass a certificate from a CA in the server's --trusted-ca-file with " + certificateFlag
                        + ", followed in the file by any intermediate CAs";
            // A server's alert carries no date, and the JDK sends one alert for every reason.
            case PRESENTED ->
                request.chain().stream()
                        .flatMap(own -> InvalidDates.of(own).stream())
                        .findFirst()
                        .map(dates -> "The certificate \"" + dates.certificate().getSubjectX500Principal() + "\" in "
                                + certificateFlag + " " + dates.description() + ". " + remedy(dates))
                        .orElse("Check " + certificateFlag + ", and the server's log for this or another cause");
        };
    }

    private static String remedy(InvalidDates dates) {
        return dates.expired()
                ? "Renew it, or check the clock of this machine"
                : "Check the clocks of this machine and of the issuer";
    }
}

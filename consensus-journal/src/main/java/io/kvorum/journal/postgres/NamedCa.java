package io.kvorum.journal.postgres;

import java.sql.SQLException;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.jdbc.SslMode;
import org.postgresql.ssl.DefaultJavaSSLFactory;

/**
 * Makes the driver verify the CA in {@code sslrootcert}, which it ignores below {@code sslmode=verify-ca}. It calls
 * {@link DatabaseCertificateVerifier} only with {@code verify-full}, so every mode with TLS becomes that one.
 */
final class NamedCa {
    /** As in libpq, this value of {@code sslrootcert} means the system's CAs. Anyone can get a certificate from them, so the host must match. */
    static final String SYSTEM = "system";

    /** A connection property that is set if the operator has not asked for the host name to be verified. */
    static final String ANY_HOST = "kvorumAnyHost";

    private NamedCa() {}

    /**
     * Returns the URL for the driver. Of two parameters with one name, the driver uses the last.
     *
     * @throws SQLException if {@code sslmode} is invalid
     */
    static String enforcedIn(String url) throws SQLException {
        Properties given = Driver.parseURL(url, null);
        String bundle = given == null ? null : PGProperty.SSL_ROOT_CERT.getOrDefault(given);
        if (given == null || bundle == null || bundle.isEmpty() || SslMode.of(given) == SslMode.DISABLE) {
            return url;
        }
        String verifying = url + "&sslmode=verify-full";
        if (bundle.equals(SYSTEM)) {
            return PGProperty.SSL_FACTORY.isPresent(given)
                    ? verifying
                    : verifying + "&sslfactory=" + DefaultJavaSSLFactory.class.getName();
        }
        return SslMode.of(given).verifyPeerName() ? verifying : verifying + "&" + ANY_HOST;
    }
}

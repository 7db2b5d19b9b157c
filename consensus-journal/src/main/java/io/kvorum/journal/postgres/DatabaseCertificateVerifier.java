package io.kvorum.journal.postgres;

import io.kvorum.net.tls.TrustAnchors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLSession;
import org.postgresql.PGProperty;
import org.postgresql.ssl.LibPQFactory;
import org.postgresql.ssl.PGjdbcHostnameVerifier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the limits of the certificates in {@code sslrootcert} to the driver's checks; see {@link NamedCa}. The driver has no way to replace
 * only its trust manager. Public only because the driver instantiates it by name.
 */
public final class DatabaseCertificateVerifier implements HostnameVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseCertificateVerifier.class);

    private final Properties connection;

    /** Called by the driver for each connection. */
    public DatabaseCertificateVerifier(Properties connection) {
        this.connection = connection;
    }

    @Override
    public boolean verify(String host, SSLSession session) {
        String file = PGProperty.SSL_ROOT_CERT.getOrDefault(connection);
        // Another factory has its own source of trust, and does not read the default file.
        boolean usesFile = file != null && !file.isEmpty() && !file.equals(NamedCa.SYSTEM)
                || LibPQFactory.class.getName().equals(PGProperty.SSL_FACTORY.getOrDefault(connection));
        Path bundle =
                file == null ? Path.of(System.getProperty("user.home"), ".postgresql", "root.crt") : Path.of(file);
        return (acceptsAnyHost() || PGjdbcHostnameVerifier.INSTANCE.verify(host, session))
                && (!usesFile || limitsHold(bundle, host, session));
    }

    private boolean acceptsAnyHost() {
        return connection.getProperty(NamedCa.ANY_HOST) != null;
    }

    private boolean limitsHold(Path bundle, String host, SSLSession session) {
        try (InputStream content = Files.newInputStream(bundle)) {
            List<X509Certificate> trusted =
                    CertificateFactory.getInstance("X.509").generateCertificates(content).stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            X509Certificate[] chain =
                    Arrays.stream(session.getPeerCertificates()).toArray(X509Certificate[]::new);
            new TrustAnchors(trusted).verify(chain, TrustAnchors.Purpose.SERVER, acceptsAnyHost() ? null : host);
            return true;
        } catch (IOException | CertificateException rejected) {
            LOG.warn(
                    "rejected the certificate of the journal's database {}: {}. Check {}",
                    host,
                    rejected.getMessage(),
                    bundle);
            return false;
        }
    }
}

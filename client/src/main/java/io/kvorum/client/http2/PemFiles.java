package io.kvorum.client.http2;

import io.kvorum.net.tls.CaTrustManager;
import io.kvorum.net.tls.KeyPairs;
import io.kvorum.net.tls.PemFile;
import io.kvorum.net.tls.WrongFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates a client's trust manager and key manager from PEM files. A bad file causes an {@link IllegalArgumentException}. */
public final class PemFiles {
    private PemFiles() {}

    /** Trusts the CA bundle, or the JVM's trust store if it is null. */
    public static TrustManager trustManager(@Nullable Path caBundle) {
        try {
            return CaTrustManager.of(caBundle == null ? null : read(caBundle).trustedCertificates());
        } catch (WrongFileException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        } catch (GeneralSecurityException unusable) {
            throw new IllegalArgumentException(
                    "cannot load " + (caBundle == null ? "the JVM's trust store" : caBundle) + ": "
                            + unusable.getMessage(),
                    unusable);
        }
    }

    public static KeyManager keyManager(Path certificate, Path key) {
        try {
            List<X509Certificate> chain = read(certificate).certificates();
            PrivateKey own = read(key).key(chain.get(0).getPublicKey());
            // A signature with an RSASSA-PSS key needs parameters, which only the handshake supplies.
            if (!own.getAlgorithm().equals("RSASSA-PSS") && !KeyPairs.belongTogether(own, chain.get(0))) {
                throw new IllegalArgumentException(key + " does not match the certificate in " + certificate);
            }
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("own", own, new char[0], chain.toArray(Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
            factory.init(store, new char[0]);
            return factory.getKeyManagers()[0];
        } catch (WrongFileException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        } catch (GeneralSecurityException | IOException unusable) {
            throw new IllegalArgumentException(
                    "cannot use " + certificate + " with " + key + ": " + unusable.getMessage(), unusable);
        }
    }

    private static PemFile read(Path file) {
        try {
            return new PemFile(file.toString(), file, Files.readAllBytes(file));
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(file + " cannot be read", unreadable);
        }
    }
}

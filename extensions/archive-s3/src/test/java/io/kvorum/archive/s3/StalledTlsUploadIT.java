package io.kvorum.archive.s3;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.archive.store.ObjectStore;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

final class StalledTlsUploadIT {
    /** More than the socket buffers hold. */
    private static final int OBJECT_BYTES = (8 << 20) - 1;

    @Test
    void anUploadFailsIfTheServerStopsReading() throws Exception {
        SSLContext tls = context();
        SSLSocketFactory original = HttpsURLConnection.getDefaultSSLSocketFactory();
        HttpsURLConnection.setDefaultSSLSocketFactory(tls.getSocketFactory());
        try (ServerSocket listener =
                        tls.getServerSocketFactory().createServerSocket(0, 0, InetAddress.getLoopbackAddress());
                ObjectStore store = open(listener.getLocalPort())) {
            FutureTask<Void> upload = new FutureTask<>(() -> {
                store.put("a/1", out -> out.write(new byte[OBJECT_BYTES]));
                return null;
            });
            new Thread(upload, "upload").start();
            listener.setSoTimeout(60_000);
            try (SSLSocket stalled = (SSLSocket) listener.accept()) {
                stalled.startHandshake();
                listener.close(); // The retries fail quickly
                assertThatThrownBy(() -> upload.get(60, TimeUnit.SECONDS)).hasCauseInstanceOf(S3Failure.class);
            }
        } finally {
            HttpsURLConnection.setDefaultSSLSocketFactory(original);
        }
    }

    private static ObjectStore open(int port) {
        String url = SeaweedFs.newUrl(port).replace("http:", "https:") + "&timeout-seconds=3";
        return new S3Store(SeaweedFs.bucket(url, SeaweedFs.CREDENTIALS), 1);
    }

    private static SSLContext context() throws GeneralSecurityException, IOException {
        IssuedCertificate server = new TestAuthority("authority").issue("server", "127.0.0.1");
        char[] password = "test".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("server", server.key(), password, new Certificate[] {server.certificate()});
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}

package io.kvorum.net.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** The trust manager of all TLS connections: the JDK's checks, followed by those of {@link TrustAnchors}. Thread-safe. */
public final class CaTrustManager extends X509ExtendedTrustManager {
    /** The JDK's TLS rejects longer chains by default, but native TLS does not. */
    private static final int USUAL_CHAIN_MAX = 10;

    private final X509ExtendedTrustManager jdk;
    private final TrustAnchors anchors;

    private CaTrustManager(X509ExtendedTrustManager jdk) {
        this.jdk = jdk;
        this.anchors = new TrustAnchors(List.of(jdk.getAcceptedIssuers()));
    }

    /** Uses the JVM's preferred provider, as {@code SSLContext.getInstance("TLS")} does. A null bundle means the JVM's trust store. */
    public static CaTrustManager of(@Nullable List<? extends Certificate> bundle) throws GeneralSecurityException {
        return of(
                TrustManagerFactory.getInstance(bundle == null ? TrustManagerFactory.getDefaultAlgorithm() : "PKIX"),
                bundle);
    }

    /** A null bundle means the JVM's trust store. */
    public static CaTrustManager of(TrustManagerFactory factory, @Nullable List<? extends Certificate> bundle)
            throws GeneralSecurityException {
        factory.init(bundle == null ? null : keyStore(bundle));
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager extended) {
                return new CaTrustManager(extended);
            }
        }
        throw new GeneralSecurityException("this Java installation cannot verify certificates");
    }

    private static KeyStore keyStore(List<? extends Certificate> bundle) throws GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(null, null);
        } catch (IOException impossible) {
            throw new IllegalStateException(impossible);
        }
        for (Certificate certificate : bundle) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        return store;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        jdk.checkClientTrusted(forJdk(chain), authType);
        anchors.verify(chain, TrustAnchors.Purpose.CLIENT, null);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        jdk.checkClientTrusted(forJdk(chain), authType, socket);
        anchors.verify(chain, TrustAnchors.Purpose.CLIENT, null);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        jdk.checkClientTrusted(forJdk(chain), authType, engine);
        anchors.verify(chain, TrustAnchors.Purpose.CLIENT, null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        jdk.checkServerTrusted(forJdk(chain), authType);
        anchors.verify(chain, TrustAnchors.Purpose.SERVER, null);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        jdk.checkServerTrusted(forJdk(chain), authType, socket);
        String host = socket instanceof SSLSocket tls ? host(tls.getSSLParameters(), tls.getHandshakeSession()) : null;
        anchors.verify(chain, TrustAnchors.Purpose.SERVER, host);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        jdk.checkServerTrusted(forJdk(chain), authType, engine);
        String host = engine == null ? null : host(engine.getSSLParameters(), engine.getHandshakeSession());
        anchors.verify(chain, TrustAnchors.Purpose.SERVER, host);
    }

    /** A short chain stays complete, so that the JDK reports what is wrong with it. */
    private X509Certificate[] forJdk(X509Certificate[] chain) {
        return HiddenConstraints.in(chain.length > USUAL_CHAIN_MAX ? SignedCas.in(chain, anchors.trusted()) : chain);
    }

    /** The host that the JDK has compared with the certificate; null if none. */
    private static @Nullable String host(SSLParameters parameters, @Nullable SSLSession session) {
        String algorithm = parameters.getEndpointIdentificationAlgorithm();
        return algorithm == null || algorithm.isEmpty() || session == null ? null : session.getPeerHost();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return jdk.getAcceptedIssuers();
    }
}

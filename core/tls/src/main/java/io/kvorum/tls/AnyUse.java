package io.kvorum.tls;

import io.kvorum.net.tls.ForwardingCertificate;
import java.security.cert.X509Certificate;

/**
 * A certificate wrapper that hides the key usage and Netscape certificate type extensions. Java checks both on a leaf
 * certificate and Go does not, so some CAs issue certificates that etcd accepts but Java would reject. Both Java and Go
 * check the extended key usage, so it stays visible.
 */
final class AnyUse extends ForwardingCertificate {
    private static final long serialVersionUID = 1L;
    private static final String NETSCAPE_TYPE = "2.16.840.1.113730.1.1";

    private AnyUse(X509Certificate delegate) {
        super(delegate);
    }

    /** Returns the chain with these two extensions hidden in its leaf certificate. */
    static X509Certificate[] first(X509Certificate[] chain) {
        if (chain.length == 0 || chain[0].getKeyUsage() == null && chain[0].getExtensionValue(NETSCAPE_TYPE) == null) {
            return chain;
        }
        X509Certificate[] wrapped = chain.clone();
        wrapped[0] = new AnyUse(chain[0]);
        return wrapped;
    }

    @Override
    public boolean[] getKeyUsage() {
        return null;
    }

    @Override
    public byte[] getExtensionValue(String oid) {
        return oid.equals(NETSCAPE_TYPE) ? null : super.getExtensionValue(oid);
    }
}

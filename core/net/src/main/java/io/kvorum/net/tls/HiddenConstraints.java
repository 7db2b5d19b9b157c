package io.kvorum.net.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An intermediate certificate without its name constraints, which {@link NameConstraints} enforces instead. The JDK's check cannot be
 * disabled. It takes the common name of a user for a host name, throws on an empty DNS constraint, and ignores the whole extension if it
 * has an empty e-mail or URI constraint.
 */
final class HiddenConstraints extends ForwardingCertificate {
    private static final long serialVersionUID = 1L;

    /** Parts of the extension in DER, with one character for each byte. */
    private static final String OID = "\6\3\125\35\36";

    private static final String CRITICAL = "\1\1\377";
    private static final String NOT_CRITICAL = "\1\1\0";

    /** 2.5.29.11, an obsolete OID of name constraints, which no provider reads. */
    private static final String IGNORED_OID = "\6\3\125\35\13";

    private final X509Certificate original;

    private HiddenConstraints(X509Certificate original) {
        super(original);
        this.original = original;
    }

    /** Returns the chain with the constraints of its CAs hidden. */
    static X509Certificate[] in(X509Certificate[] chain) {
        X509Certificate[] hidden = chain.clone();
        for (int i = 1; i < chain.length; i++) {
            if (chain[i].getExtensionValue(NameConstraints.OID) != null) {
                hidden[i] = new HiddenConstraints(chain[i]);
            }
        }
        return hidden;
    }

    static X509Certificate reveal(X509Certificate certificate) {
        return certificate instanceof HiddenConstraints hidden ? hidden.original : certificate;
    }

    /**
     * Marks the name constraints in a certificate's encoding as not critical, so that the JDK parses it even if it cannot parse them. This
     * invalidates the signature, which does not matter for a trusted certificate.
     */
    static byte[] notCritical(byte[] der) {
        return new String(der, ISO_8859_1)
                .replace(OID + CRITICAL, OID + NOT_CRITICAL)
                .getBytes(ISO_8859_1);
    }

    /** The JDK parses this encoding again to find the constraints. It checks the signature with {@link #verify}, on the original. */
    @Override
    public byte[] getEncoded() throws CertificateEncodingException {
        String value = new String(original.getExtensionValue(NameConstraints.OID), ISO_8859_1);
        return new String(original.getEncoded(), ISO_8859_1)
                .replace(OID + CRITICAL + value, IGNORED_OID + NOT_CRITICAL + value)
                .replace(OID + value, IGNORED_OID + value)
                .getBytes(ISO_8859_1);
    }

    @Override
    public byte @Nullable [] getExtensionValue(String oid) {
        return oid.equals(NameConstraints.OID) ? null : super.getExtensionValue(oid);
    }

    @Override
    public Set<String> getCriticalExtensionOIDs() {
        Set<String> critical = new HashSet<>(super.getCriticalExtensionOIDs());
        critical.remove(NameConstraints.OID);
        return critical;
    }
}

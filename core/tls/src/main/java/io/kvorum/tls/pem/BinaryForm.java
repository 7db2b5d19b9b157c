package io.kvorum.tls.pem;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.ASN1InputStream;
import org.bouncycastle.asn1.ASN1Primitive;

/** Detects and splits DER files, which Windows and Java tools often write. */
public final class BinaryForm {
    /** The ASN.1 tag that starts every certificate, key, revocation list and PKCS #12 key store. */
    private static final byte SEQUENCE = 0x30;

    private BinaryForm() {}

    /**
     * Whether the content looks like DER. Text may start with the same byte, the digit 0, so the tag must be followed
     * by a length that either uses the long form or matches the file size.
     */
    public static boolean isOne(byte[] content) {
        return content.length > 2 && content[0] == SEQUENCE && (content[1] < 0 || content[1] == content.length - 2);
    }

    /**
     * Splits a file into its concatenated DER objects.
     *
     * @throws IllegalArgumentException if the file contains other data or a truncated object
     */
    public static List<byte[]> parts(byte[] content) {
        List<byte[]> parts = new ArrayList<>();
        try (ASN1InputStream stream = new ASN1InputStream(content)) {
            int begin = 0;
            for (ASN1Primitive part = stream.readObject(); part != null; part = stream.readObject()) {
                int end = content.length - stream.available();
                parts.add(Arrays.copyOfRange(content, begin, end));
                begin = end;
            }
            return parts;
        } catch (IOException damaged) {
            throw new IllegalArgumentException(damaged.getMessage(), damaged);
        }
    }

    /** Returns the {@code openssl} command that converts the file to PEM. */
    public static String conversion(byte[] content, Path file) {
        String files = " -in " + file + " -out " + file + ".pem";
        try {
            CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(content));
            return "openssl x509 -inform DER" + files;
        } catch (CertificateException otherKind) {
            return isKey(content) ? "openssl pkey -inform DER" + files : "openssl pkcs12 -nodes" + files;
        }
    }

    private static boolean isKey(byte[] content) {
        try {
            PrivateKeys.parse(content);
            return true;
        } catch (GeneralSecurityException | IllegalArgumentException otherKind) {
            return false;
        }
    }
}

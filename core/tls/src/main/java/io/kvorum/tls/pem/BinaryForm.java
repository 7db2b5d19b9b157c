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

/** Files in DER, as Windows and Java like to write them. */
public final class BinaryForm {
    /** With it begins whatever a certificate, a key, a list or a store of all of them is. */
    private static final byte SEQUENCE = 0x30;

    private BinaryForm() {}

    /** A text may begin with the same byte, a zero; but a length follows here: in more than one byte, or that of the file. */
    public static boolean isOne(byte[] content) {
        return content.length > 2 && content[0] == SEQUENCE && (content[1] < 0 || content[1] == content.length - 2);
    }

    /**
     * What follows one another in a file.
     *
     * @throws IllegalArgumentException if there is something else, or one is cut off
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

    /** The command that writes such a file in PEM form. */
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
            KeyForms.privateKey(content);
            return true;
        } catch (GeneralSecurityException | IllegalArgumentException otherKind) {
            return false;
        }
    }
}

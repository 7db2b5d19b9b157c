package io.kvorum.tck.certificate;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/** A certificate and its key. */
public record IssuedCertificate(X509Certificate certificate, PrivateKey key) {
    /** Writes the certificate in PEM form. */
    public Path writeCertificate(Path file) {
        return write(file, certificate);
    }

    /** Writes the key in PEM form, not encrypted. */
    public Path writeKey(Path file) {
        try {
            return write(file, new JcaPKCS8Generator(key, null));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static Path write(Path file, Object content) {
        StringWriter text = new StringWriter();
        try {
            try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
                writer.writeObject(content);
            }
            return Files.writeString(file, text.toString());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}

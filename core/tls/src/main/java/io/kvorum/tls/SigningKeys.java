package io.kvorum.tls;

import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Optional;

/** Keys in files that sign something else than connections. */
public final class SigningKeys {
    private SigningKeys() {}

    /**
     * The private key of a file, in any form that OpenSSL, cfssl or Java write.
     *
     * @throws IllegalArgumentException with a sentence that names the file and the reason
     */
    public static PrivateKey privateKey(NamedFile file) {
        return read(file, PemFile::key);
    }

    /**
     * The public key of a file: the key itself, or that of a certificate; empty if it holds neither.
     *
     * @throws IllegalArgumentException with a sentence that names the file and the reason
     */
    public static Optional<PublicKey> publicKey(NamedFile file) {
        return read(file, PemFile::publicKey);
    }

    /**
     * The bytes of a file.
     *
     * @throws IllegalArgumentException with a sentence that names the file and the reason
     */
    public static byte[] secret(NamedFile file) {
        return read(file, PemFile::content);
    }

    private interface Reading<T> {
        T of(PemFile file) throws WrongFileException;
    }

    private static <T> T read(NamedFile file, Reading<T> reading) {
        try {
            return reading.of(FileContents.read(file));
        } catch (WrongFileException wrong) {
            throw new IllegalArgumentException(wrong.getMessage(), wrong);
        }
    }
}

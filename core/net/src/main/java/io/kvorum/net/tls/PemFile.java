package io.kvorum.net.tls;

import io.kvorum.net.tls.PemText.Block;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The content of one file, understood on demand. Each method fails with a sentence that names the file. Blocks of other kinds are
 * skipped, as in Go; one of the wanted kind that is damaged is never.
 *
 * @param name the file as messages call it
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared
public record PemFile(String name, Path path, byte[] content) {
    /** All certificates, in their order; at least one. */
    public List<X509Certificate> certificates() throws WrongFileException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks(Block::isCertificate, "certificate", "CERTIFICATE")) {
            certificates.add(read(block, "certificate", bytes -> (X509Certificate) x509().generateCertificate(bytes)));
        }
        return certificates;
    }

    /** Reads a CA bundle. Unlike {@link #certificates}, it accepts critical name constraints that the JDK cannot parse. */
    public List<X509Certificate> trustedCertificates() throws WrongFileException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : blocks(Block::isCertificate, "certificate", "CERTIFICATE")) {
            certificates.add(read(block, "certificate", PemFile::trustedCertificate));
        }
        return certificates;
    }

    private static X509Certificate trustedCertificate(ByteArrayInputStream bytes) throws CertificateException {
        try {
            return (X509Certificate) x509().generateCertificate(bytes);
        } catch (CertificateException unparsable) {
            bytes.reset();
            byte[] relaxed = HiddenConstraints.notCritical(bytes.readAllBytes());
            return (X509Certificate) x509().generateCertificate(new ByteArrayInputStream(relaxed));
        }
    }

    /** The first private key, in any form that OpenSSL, cfssl or Java write. */
    public PrivateKey key() throws WrongFileException {
        return key(null);
    }

    /** @param publicKey supplies the curve if an EC key does not name it */
    public PrivateKey key(@Nullable PublicKey publicKey) throws WrongFileException {
        Block block = blocks(Block::isPrivateKey, "private key", "PRIVATE KEY").get(0);
        return read(block, "key", bytes -> PrivateKeys.parse(bytes.readAllBytes(), publicKey));
    }

    /** All lists of revoked certificates, in PEM or binary form; at least one. */
    public List<X509CRL> revocationLists() throws WrongFileException {
        List<X509CRL> lists = new ArrayList<>();
        if (!BinaryForm.isOne(content)) {
            for (Block block : blocks(Block::isRevocationList, "certificate revocation list", "X509 CRL")) {
                lists.add(read(block, "revocation list", bytes -> (X509CRL) x509().generateCRL(bytes)));
            }
            return lists;
        }
        try {
            ByteArrayInputStream rest = new ByteArrayInputStream(content);
            while (rest.available() > 0) {
                lists.add((X509CRL) x509().generateCRL(rest));
            }
            return lists;
        } catch (GeneralSecurityException unreadable) {
            throw new WrongFileException(name, "is not a certificate revocation list", unreadable);
        }
    }

    public boolean isOnlyKey() throws WrongFileException {
        List<Block> all = blocks();
        return all.stream().anyMatch(Block::isPrivateKey) && all.stream().noneMatch(Block::isCertificate);
    }

    public boolean isOnlyCertificate() throws WrongFileException {
        List<Block> all = blocks();
        return all.stream().anyMatch(Block::isCertificate) && all.stream().noneMatch(Block::isPrivateKey);
    }

    /** What a file was to have but has not: says what is there instead. */
    private List<Block> blocks(Predicate<Block> wanted, String kind, String label) throws WrongFileException {
        List<Block> all = blocks();
        List<Block> found = all.stream().filter(wanted).toList();
        if (!found.isEmpty()) {
            return found;
        }
        if (content.length == 0) {
            throw new WrongFileException(name, "is empty");
        }
        Optional<String> keyStore = KeyStoreFile.advice(content, path);
        if (keyStore.isPresent()) {
            throw new WrongFileException(name, keyStore.get());
        }
        if (BinaryForm.isOne(content)) {
            throw new WrongFileException(
                    name,
                    "is in a binary format, but PEM is required; convert it with: "
                            + BinaryForm.conversion(content, path));
        }
        String instead = all.stream()
                .map(Block::label)
                .distinct()
                .collect(Collectors.joining(", ", all.isEmpty() ? "" : ", only ", ""));
        throw new WrongFileException(
                name, "contains no " + kind + " in PEM format (-----BEGIN " + label + "-----)" + instead);
    }

    public List<Block> blocks() throws WrongFileException {
        try {
            return PemText.of(content).blocks();
        } catch (IllegalArgumentException cut) {
            throw new WrongFileException(name, "is damaged", cut);
        }
    }

    private static CertificateFactory x509() throws CertificateException {
        return CertificateFactory.getInstance("X.509");
    }

    /** Makes something of the content of a block. */
    public interface Reading<T> {
        T of(ByteArrayInputStream content) throws GeneralSecurityException;
    }

    public <T> T read(Block block, String kind, Reading<T> reading) throws WrongFileException {
        if (block.isEncrypted()) {
            throw new WrongFileException(
                    name, "is encrypted, and encrypted keys are not supported: save it without a password");
        }
        ByteArrayInputStream bytes;
        T read;
        try {
            bytes = new ByteArrayInputStream(block.content());
            read = reading.of(bytes);
        } catch (IllegalArgumentException | GeneralSecurityException unreadable) {
            throw new WrongFileException(name, "contains a " + kind + " that cannot be parsed", unreadable);
        }
        if (bytes.available() > 0) {
            // OpenSSL can note there for what it trusts a certificate, which nobody else understands, etcd neither.
            throw new WrongFileException(
                    name,
                    "contains a " + kind + " with trailing data (" + block.label()
                            + "); for a certificate, remove it with: openssl x509 -in " + path + " -out "
                            + path + ".pem");
        }
        return read;
    }
}

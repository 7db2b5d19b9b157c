package io.kvorum.tls;

import io.kvorum.net.tls.CaTrustManager;
import io.kvorum.net.tls.JdkTls;
import io.kvorum.net.tls.KeyPairs;
import io.kvorum.net.tls.WrongFileException;
import io.kvorum.spi.tls.InvalidDates;
import io.kvorum.spi.tls.TlsCredentials;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Makes credentials of the contents of files, and collects all that is wrong with them. For one reading. */
final class CredentialsReader {
    private final TlsSettings settings;
    private final FileContents contents;
    private final List<String> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    CredentialsReader(TlsSettings settings, FileContents contents) {
        this.settings = settings;
        this.contents = contents;
    }

    /** Sentences, each naming a file; what {@link #read()} gave is useless then. */
    List<String> problems() {
        return problems;
    }

    /** What can be used but may surprise. */
    List<String> warnings() {
        return warnings;
    }

    /** A step that may find a file wrong. */
    private interface Step<T> {
        T run() throws WrongFileException;
    }

    private <T> Optional<T> collecting(Step<T> step) {
        try {
            return Optional.of(step.run());
        } catch (WrongFileException wrong) {
            problems.add(wrong.getMessage());
            return Optional.empty();
        }
    }

    TlsCredentials read() {
        Optional<X509ExtendedKeyManager> own = settings.own().flatMap(this::own);
        Revocations revoked = settings.revocations()
                .flatMap(file ->
                        collecting(() -> Revocations.of(contents.of(file).revocationLists())))
                .orElse(Revocations.NONE);
        Optional<X509ExtendedTrustManager> authorities =
                settings.trust() instanceof Trust.Nobody ? Optional.empty() : collecting(this::authorities);
        return new TlsCredentials(
                own,
                new JudgingTrustManager(authorities, revoked, settings.rules()),
                settings.clientCertificateRequired(),
                settings.versions().protocols(),
                settings.versions().cipherSuites());
    }

    private Optional<X509ExtendedKeyManager> own(KeyPairFiles files) {
        if (exchanged(files)) {
            problems.add(files.certificate() + " contains the key and " + files.key() + " the certificate: swap them");
            return Optional.empty();
        }
        Optional<List<X509Certificate>> chain =
                collecting(() -> contents.of(files.certificate()).certificates());
        Optional<PrivateKey> key = collecting(() -> contents.of(files.key()).key());
        if (chain.isEmpty() || key.isEmpty()) {
            return Optional.empty();
        }
        X509Certificate first = chain.get().get(0);
        if (!KeyPairs.belongTogether(key.get(), first)) {
            boolean later = chain.get().stream().anyMatch(other -> KeyPairs.belongTogether(key.get(), other));
            problems.add(
                    later
                            ? files.certificate() + " has the certificate that matches the key after that of "
                                    + first.getSubjectX500Principal() + ": move it to the top of the file"
                            : files.key() + " does not match the certificate in " + files.certificate());
            return Optional.empty();
        }
        chain.get().forEach(certificate -> warnOfDates(files.certificate(), certificate));
        return Optional.of(new OneKeyManager(key.get(), chain.get()));
    }

    private boolean exchanged(KeyPairFiles files) {
        try {
            return contents.of(files.certificate()).isOnlyKey()
                    && contents.of(files.key()).isOnlyCertificate();
        } catch (WrongFileException unreadable) {
            return false;
        }
    }

    private void warnOfDates(NamedFile file, X509Certificate certificate) {
        InvalidDates.of(certificate)
                .ifPresent(dates -> warnings.add("the certificate in " + file + " " + dates.description()
                        + ": clients and peers will reject it (subject \"" + certificate.getSubjectX500Principal()
                        + "\")"));
    }

    private void warnOfCaDates(NamedFile bundle, List<X509Certificate> trusted) {
        String invalid = trusted.stream()
                .flatMap(ca -> InvalidDates.of(ca).stream())
                .map(dates -> "\"" + dates.certificate().getSubjectX500Principal() + "\" " + dates.description())
                .collect(Collectors.joining(", "));
        if (!invalid.isEmpty()) {
            warnings.add("in " + bundle + ", the CA certificate " + invalid
                    + ": certificates that depend on it are rejected; replace or remove it");
        }
    }

    private X509ExtendedTrustManager authorities() throws WrongFileException {
        List<X509Certificate> bundle = null;
        if (settings.trust() instanceof Trust.Authorities listed) {
            bundle = contents.of(listed.file()).trustedCertificates();
            warnOfCaDates(listed.file(), bundle);
        }
        try {
            return CaTrustManager.of(JdkTls.trustManagerFactory(), bundle);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("this Java installation cannot verify certificates", failure);
        }
    }
}

package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.TlsFiles;
import io.kvorum.benchmarks.server.ProgramRun;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A temporary CA, and one certificate that members and clients share. Needs OpenSSL 3. */
final class MutualTls implements AutoCloseable {
    private static final String NEW_CERTIFICATE =
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1";

    private final Path directory;
    private final Path caKey;
    private final TlsFiles files;

    private MutualTls(Path directory) {
        this.directory = directory;
        this.caKey = directory.resolve("ca.key");
        this.files = new TlsFiles(
                directory.resolve("ca.crt"), directory.resolve("member.crt"), directory.resolve("member.key"));
    }

    /** Creates the files in a new directory under {@code root}. */
    public static MutualTls create(Path root) {
        try {
            MutualTls tls = new MutualTls(Files.createTempDirectory(Files.createDirectories(root), "tls-"));
            issue(tls.files.caBundle(), tls.caKey, "-subj=/CN=benchmark-ca");
            issue(
                    tls.files.certificate(),
                    tls.files.key(),
                    "-subj=/CN=benchmark",
                    "-CA=" + tls.files.caBundle(),
                    "-CAkey=" + tls.caKey,
                    "-addext=basicConstraints=CA:FALSE",
                    "-addext=subjectAltName=IP:127.0.0.1",
                    "-addext=extendedKeyUsage=serverAuth,clientAuth");
            return tls;
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "cannot create certificates in " + root + "; check that OpenSSL 3 is installed", failure);
        }
    }

    private static void issue(Path certificate, Path key, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(NEW_CERTIFICATE.split(" ")));
        command.addAll(List.of("-out=" + certificate, "-keyout=" + key));
        command.addAll(List.of(options));
        ProgramRun.outputOf(command);
    }

    /** The same server with mutual TLS for clients and peers. It must accept etcd's flags. */
    public ServerCommand secure(ServerCommand plain) {
        List<String> words = new ArrayList<>(plain.words());
        words.replaceAll(word -> word.replace("http://127.0.0.1:{", "https://127.0.0.1:{"));
        for (String prefix : List.of("--", "--peer-")) {
            words.add(prefix + "client-cert-auth");
            words.add(prefix + "trusted-ca-file=" + files.caBundle());
            words.add(prefix + "cert-file=" + files.certificate());
            words.add(prefix + "key-file=" + files.key());
        }
        return new ServerCommand(plain.name(), plain.members(), words, plain.environment(), plain.root());
    }

    @Override
    public void close() {
        try {
            for (Path file : List.of(caKey, files.caBundle(), files.certificate(), files.key(), directory)) {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot remove " + directory, failure);
        }
    }
}

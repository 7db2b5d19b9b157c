package io.kvorum.benchmarks.compare;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.kvorum.benchmarks.server.ServerCommand;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A temporary CA, and one certificate that members and clients share. */
record MutualTls(Path directory) implements AutoCloseable {
    /** Creates the files in a new directory under {@code root}. */
    static MutualTls create(Path root) throws IOException {
        Path directory = Files.createTempDirectory(Files.createDirectories(root), "tls-");
        TestAuthority ca = new TestAuthority("benchmark-ca");
        IssuedCertificate member = ca.issue("benchmark", "127.0.0.1");
        ca.own().writeCertificate(directory.resolve("ca.crt"));
        member.writeCertificate(directory.resolve("member.crt"));
        member.writeKey(directory.resolve("member.key"));
        return new MutualTls(directory);
    }

    /** The same server with mutual TLS for clients and peers. It must accept etcd's flags. */
    ServerCommand secure(ServerCommand plain) {
        ServerCommand secure = plain.replacing("http://127.0.0.1:{", "https://127.0.0.1:{");
        for (String prefix : List.of("--", "--peer-")) {
            secure = withCertificate(secure, prefix)
                    .withArguments(
                            prefix + "client-cert-auth", prefix + "trusted-ca-file=" + directory.resolve("ca.crt"));
        }
        return secure;
    }

    /** The same server with TLS for clients, which need no certificate. */
    ServerCommand secureClientPort(ServerCommand plain) {
        return withCertificate(plain.replacing("http://127.0.0.1:{port}", "https://127.0.0.1:{port}"), "--");
    }

    private ServerCommand withCertificate(ServerCommand command, String prefix) {
        return command.withArguments(
                prefix + "cert-file=" + directory.resolve("member.crt"),
                prefix + "key-file=" + directory.resolve("member.key"));
    }

    @Override
    public void close() throws IOException {
        MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
}

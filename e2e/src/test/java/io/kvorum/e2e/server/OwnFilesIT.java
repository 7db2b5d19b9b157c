package io.kvorum.e2e.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A data directory in which the server has all its other files, too, and an operator some: as some installations have it. */
final class OwnFilesIT {
    @TempDir
    Path home;

    @Test
    void everyFileThatASettingNamesMayLieInTheDataDirectory() throws IOException {
        Path data = Files.createDirectory(
                home.resolve("data"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        TestAuthority authority = new TestAuthority("authority");
        authority.own().writeCertificate(data.resolve("ca.pem"));
        IssuedCertificate issued = authority.issue("server", "127.0.0.1");
        issued.writeCertificate(data.resolve("server.pem"));
        issued.writeKey(data.resolve("server-key.pem"));
        Files.writeString(data.resolve("token.key"), "a secret of thirty-two characters");
        Files.writeString(data.resolve("name"), "what RKE2 keeps here");
        Files.writeString(data.resolve("revision.json"), "{}");
        Path settings = Files.writeString(data.resolve("config"), """
                data-dir: DIR
                wal-dir: DIR/wal
                log-outputs: [stderr, DIR/etcd.log]
                audit-log: DIR/audit.log
                listen-client-urls: https://127.0.0.1:0,unixs://DIR/member.sock
                advertise-client-urls: https://127.0.0.1:0
                listen-peer-urls: http://127.0.0.1:0
                auth-token: jwt,sign-method=HS256,priv-key=DIR/token.key
                client-transport-security:
                  cert-file: DIR/server.pem
                  key-file: DIR/server-key.pem
                  trusted-ca-file: DIR/ca.pem
                warm-up: 0s
                """.replace("DIR", data.toString()));
        try (ServerProcess server = ServerProcess.in(home)) {
            for (int start = 1; start <= 2; start++) {
                server.run(List.of("--config-file=" + settings)).awaitServing();
                assertThat(data.resolve("member.sock")).exists();
                server.stop();
            }
        }
        assertThat(List.of("wal/FORMAT", "etcd.log", "audit.log", "member/storage/CURRENT", "name", "revision.json"))
                .allSatisfy(file -> assertThat(data.resolve(file)).exists());
    }
}

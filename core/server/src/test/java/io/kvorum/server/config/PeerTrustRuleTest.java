package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.config.PeerTrust;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.TransportSecurity;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerTrustRuleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https | one      | one      | ''   | ''  | CLIENTS_TOO
            https | one      | copy     | ''   | ''  | CLIENTS_TOO
            https | both     | namesake | ''   | ''  | CLIENTS_TOO
            https | one      | issued   | ''   | ''  | CLIENTS_TOO
            https | issued   | issued   | ''   | ''  | CLIENTS_TOO
            https | one      | missing  | ''   | ''  | CLIENTS_TOO
            https | one      | one      | ', ' | ''  | CLIENTS_TOO
            https | one      | one      | n1   | ''  | MEMBERS_ONLY
            https | one      | one      | ''   | n1  | MEMBERS_ONLY
            https | one      | namesake | ''   | ''  | MEMBERS_ONLY
            https | issued   | one      | ''   | ''  | MEMBERS_ONLY
            https | one      | ''       | ''   | ''  | MEMBERS_ONLY
            https | ''       | one      | ''   | ''  | ANYONE
            http  | one      | namesake | n1   | ''  | ANYONE
            """)
    void thePeerPortAcceptsClientsIfItsCaCoversTheirsAndNoNameIsRequired(
            String scheme,
            String peerCa,
            String clientCa,
            String names,
            String hosts,
            PeerTrust expected,
            @TempDir Path directory)
            throws IOException {
        TestAuthority one = new TestAuthority("ca");
        String first = Files.readString(one.own().writeCertificate(directory.resolve("one")));
        String second = Files.readString(new TestAuthority("ca").own().writeCertificate(directory.resolve("namesake")));
        Files.writeString(directory.resolve("copy"), first);
        Files.writeString(directory.resolve("both"), first + second);
        one.issue("intermediate").writeCertificate(directory.resolve("issued"));
        TransportSecurity peers = TransportSecurity.PEERS;
        Config values = Config.builder(List.of(
                        MemberSettings.LISTEN_PEER_URLS,
                        TransportSecurity.CLIENTS.authorities(),
                        peers.authorities(),
                        peers.allowedNames(),
                        peers.allowedHosts()))
                .set(
                        MemberSettings.LISTEN_PEER_URLS,
                        MemberSettings.LISTEN_PEER_URLS.parse(scheme + "://127.0.0.1:2380"))
                .set(TransportSecurity.CLIENTS.authorities(), path(directory, clientCa))
                .set(peers.authorities(), path(directory, peerCa))
                .set(peers.allowedNames(), names)
                .set(peers.allowedHosts(), hosts)
                .build();

        assertThat(new PeerTrustRule(values).decide()).isEqualTo(expected);
    }

    private static String path(Path directory, String name) {
        return name.isEmpty() ? "" : directory.resolve(name).toString();
    }
}

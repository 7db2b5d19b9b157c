package io.kvorum.e2e.server.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.client.TlsOptions;
import io.kvorum.server.Kvorum;
import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.spi.ComponentException;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error messages of an embedded member. */
@Tag("slow")
final class EmbedderMessagesTest {
    @TempDir
    Path directory;

    private Kvorum.Builder member(String data) {
        return Kvorum.embedded()
                .dataDirectory(directory.resolve(data))
                .setting("wal-dir", directory.resolve("log").toString())
                .port(0);
    }

    @Test
    void aSecondMemberLearnsThatThisJvmHoldsTheDirectory() throws IOException {
        try (Kvorum first = member("data").start()) {
            assertThatThrownBy(() -> member("data").start())
                    .isInstanceOf(ComponentException.class)
                    .hasMessageEndingWith("which is this JVM; close the member that holds it first,"
                            + " or choose another directory with dataDirectory(...)");
            assertThatThrownBy(() -> member("other").start())
                    .hasMessageContainingAll("this JVM", "setting(\"wal-dir\", ...)")
                    .hasMessageNotContaining(" --");

            Files.move(directory.resolve("data"), directory.resolve("moved"));
            assertThatThrownBy(() -> first.stopped().get(1, TimeUnit.MINUTES))
                    .hasMessageContaining("or its setting(\"wal-dir\", ...) was replaced");
        }
    }

    @Test
    void settingsAreNamedAsCallsAndKeepTheirValues() {
        String file = directory.resolve("my --keys, old.pem").toString();
        assertThatThrownBy(() -> member("data").setting("naem", "a").start())
                .isInstanceOf(ConfigurationException.class)
                .hasMessage("unknown setting: setting(\"naem\", ...); did you mean setting(\"name\", ...)?");
        assertThatThrownBy(() ->
                        member("data").setting("auth-root-password-file", file).start())
                .hasMessageStartingWith("cannot read setting(\"auth-root-password-file\", \"" + file + "\"): ")
                .hasMessageEndingWith(file);
    }

    @Test
    void aToolsCommandKeepsItsFlags() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("data/member/storage"))
                        .resolve("rows"),
                "a");
        assertThatThrownBy(() -> member("data").start())
                .hasMessageContaining("choose another directory with dataDirectory(...), or")
                .hasMessageEndingWith(" --output=NEW_DIR'");
    }

    @ParameterizedTest
    @CsvSource({
        "PKCS12, is a PKCS #12 key store, openssl pkcs12 -nodes",
        "JKS, is a JKS key store, keytool -importkeystore",
        "JCEKS, is a JCEKS key store, keytool -importkeystore"
    })
    void aKeyStoreIsNamedWithTheCommandThatConvertsIt(String type, String description, String command)
            throws Exception {
        IssuedCertificate issued = new TestAuthority("ca").issue("member");
        Path certificate = issued.writeCertificate(directory.resolve("member.pem"));
        Path file = directory.resolve("store");
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("own", issued.key(), "secret".toCharArray(), new Certificate[] {issued.certificate()});
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, "secret".toCharArray());
        }

        for (ThrowingCallable use : List.<ThrowingCallable>of(
                () -> TlsOptions.usual().withAuthorities(file).context(),
                () -> TlsOptions.usual().withCertificate(file, file).context(),
                () -> TlsOptions.usual().withCertificate(certificate, file).context(),
                () -> member("data")
                        .setting("listen-client-urls", "https://127.0.0.1:0")
                        .setting("cert-file", file.toString())
                        .setting("key-file", file.toString())
                        .start(),
                () -> member("data")
                        .setting("token-login-issuer", "issuer")
                        .setting("token-login-audience", "kvorum")
                        .setting("token-login-roles", "operators=root")
                        .setting("token-login-jwks", "https://127.0.0.1:0/keys")
                        .setting("token-login-ca-file", file.toString())
                        .start())) {
            assertThatThrownBy(use).hasMessageContainingAll(file.toString(), description, command);
        }
    }
}

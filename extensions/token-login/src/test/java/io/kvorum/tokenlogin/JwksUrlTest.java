package io.kvorum.tokenlogin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.kvorum.tck.certificate.TestAuthority;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The host names are in {@code src/test/resources/hosts}. */
final class JwksUrlTest {
    @Test
    void aHostNameWithAnUnderscoreIsVerified(@TempDir Path directory) throws Exception {
        TestAuthority authority = new TestAuthority("ca");
        String ca =
                authority.own().writeCertificate(directory.resolve("ca.pem")).toString();
        try (LocalIssuer issuer = LocalIssuer.withTls(authority.issue("issuer", "shop_login"))) {
            String url = issuer.settings().build().get(TokenLoginFactory.JWKS).replace("127.0.0.1", "shop_login");

            assertThat(new JwksUrl(url, ca, "", LocalIssuer.TIMEOUT).read())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(issuer.jwks);
            assertThatIOException()
                    .isThrownBy(new JwksUrl(url.replace("shop", "other"), ca, "", LocalIssuer.TIMEOUT)::read)
                    .withMessageContaining("other_login");
            assertThatIOException().isThrownBy(new JwksUrl(url, "", "", LocalIssuer.TIMEOUT)::read);
            assertThat(issuer.requests).hasValue(1);
        }
    }
}

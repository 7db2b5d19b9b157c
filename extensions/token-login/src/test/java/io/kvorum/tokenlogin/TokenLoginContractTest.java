package io.kvorum.tokenlogin;

import io.jsonwebtoken.Jwts;
import io.kvorum.spi.auth.AuthenticatorFactory;
import io.kvorum.spi.auth.Credential;
import io.kvorum.spi.config.Config;
import io.kvorum.tck.auth.AuthenticatorContract;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class TokenLoginContractTest extends AuthenticatorContract {
    private final LocalIssuer issuer = new LocalIssuer();

    TokenLoginContractTest() throws IOException {}

    @AfterEach
    void stopIssuer() {
        issuer.close();
    }

    @Override
    protected AuthenticatorFactory factory() {
        return issuer.stalled ? new TokenLoginFactory() : new TokenLoginFactory(LocalIssuer.TIMEOUT);
    }

    @Override
    protected Config config(AuthenticatorFactory factory) {
        return issuer.settings().build();
    }

    @Override
    protected Credential credential(String user, String role) {
        return new Credential.Token(
                issuer.token().subject(user).claim("groups", List.of(role)).compact());
    }

    @Override
    protected List<Credential> invalidCredentials() {
        String forged = issuer.unsigned()
                .signWith(Jwts.SIG.ES256.keyPair().build().getPrivate())
                .compact();
        return List.of(new Credential.Token(forged), new Credential.Password("alice", forged));
    }

    @Override
    protected void stallOutsideSystem() {
        issuer.stalled = true;
    }
}

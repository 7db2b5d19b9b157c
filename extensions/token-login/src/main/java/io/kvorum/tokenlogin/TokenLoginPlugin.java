package io.kvorum.tokenlogin;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.auth.AuthenticatorFactory;
import java.util.List;

/** Provides the authenticator {@code token-login}. */
public final class TokenLoginPlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "token-login";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<AuthenticatorFactory> authenticatorFactories() {
        return List.of(new TokenLoginFactory());
    }
}

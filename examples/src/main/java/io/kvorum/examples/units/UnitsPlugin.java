package io.kvorum.examples.units;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.AuthenticatorContext;
import io.kvorum.spi.auth.AuthenticatorFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.util.List;

/** Provides the authenticator {@code units}. */
public final class UnitsPlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "units";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<AuthenticatorFactory> authenticatorFactories() {
        return List.of(new Factory());
    }

    static final class Factory implements AuthenticatorFactory {
        private static final ConfigKey<String> ROOT_UNIT =
                ConfigKey.text("root-unit", "", "Organizational unit whose members have the role root.");

        @Override
        public String name() {
            return "units";
        }

        @Override
        public List<ConfigKey<?>> configKeys() {
            return List.of(ROOT_UNIT);
        }

        @Override
        public Authenticator create(Config config, AuthenticatorContext context) {
            return new UnitsAuthenticator(config.get(ROOT_UNIT));
        }
    }
}

package io.kvorum.tokenlogin;

import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.AuthenticatorContext;
import io.kvorum.spi.auth.AuthenticatorFactory;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The settings of {@code token-login}. Setting any of the required ones enables it. */
final class TokenLoginFactory implements AuthenticatorFactory {
    static final ConfigKey<String> ISSUER = text("issuer", "", "Required value of a token's iss claim.");
    static final ConfigKey<String> AUDIENCE = text("audience", "", "Value that a token's aud claim must contain.");
    static final ConfigKey<String> JWKS = text("jwks", "", "File or https URL with the issuer's public keys (JWKS).");
    static final ConfigKey<String> CA_FILE =
            text("ca-file", "", "CA bundle for the JWKS URL. If empty, the JVM's trust store is used.");
    static final ConfigKey<String> JWKS_TOKEN_FILE =
            text("jwks-token-file", "", "File with a bearer token for the JWKS URL. It is read for each download.");
    static final ConfigKey<String> TYPE = text(
            "type",
            "",
            "Required value of a token's typ header, such as at+jwt. Empty accepts any type. Logout tokens are always rejected.");
    static final ConfigKey<String> USER_CLAIM = text("user-claim", "sub", "Claim that contains the user name.");
    static final ConfigKey<String> ROLE_CLAIMS = text(
            "role-claims",
            "groups",
            "Claims whose values are mapped to roles, separated by commas. A dot selects a nested claim.");
    static final ConfigKey<String> ROLES = text(
            "roles",
            "",
            "Maps claim values to roles, as value=role pairs separated by commas. Put a value with a comma or an equals sign in double quotes. Claim values that are not listed are ignored.");
    static final ConfigKey<Duration> REFRESH_INTERVAL = ConfigKey.duration(
                    "token-login-refresh-interval", Duration.ofMinutes(5), "Time between reloads of the JWKS.")
            .withCheck(interval -> interval.compareTo(Duration.ofSeconds(1)) >= 0, "must be at least 1s")
            .withPlainName();

    private final Duration downloadTimeout;

    TokenLoginFactory() {
        this(JwksUrl.TIMEOUT);
    }

    TokenLoginFactory(Duration downloadTimeout) {
        this.downloadTimeout = downloadTimeout;
    }

    private static ConfigKey<String> text(String name, String defaultValue, String doc) {
        return ConfigKey.text("token-login-" + name, defaultValue, doc).withPlainName();
    }

    @Override
    public String name() {
        return "token-login";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of(
                ISSUER,
                AUDIENCE,
                JWKS,
                CA_FILE,
                JWKS_TOKEN_FILE,
                TYPE,
                USER_CLAIM,
                ROLE_CLAIMS,
                ROLES,
                REFRESH_INTERVAL);
    }

    @Override
    public boolean enablesItself(Predicate<ConfigKey<?>> isSet) {
        return Stream.of(ISSUER, AUDIENCE, JWKS, ROLES).anyMatch(isSet);
    }

    @Override
    public Authenticator create(Config config, AuthenticatorContext context) {
        return TokenLogin.create(config, context.runtime(), downloadTimeout);
    }
}

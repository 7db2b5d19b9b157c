package io.kvorum.server.token;

import io.jsonwebtoken.JwtParserBuilder;
import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.security.InvalidKeyException;
import io.jsonwebtoken.security.Keys;
import io.jsonwebtoken.security.SecureDigestAlgorithm;
import io.kvorum.engine.config.SignedTokens;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.tls.NamedFile;
import io.kvorum.tls.SigningKeys;
import java.nio.file.Path;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.crypto.SecretKey;

/** Reads the keys that {@code auth-token=jwt,…} names, and makes the tokens that they sign. */
public final class TokenSetup {
    private static final String SETTING = "--auth-token";
    private static final Duration LIFETIME = Duration.ofMinutes(5);
    private static final ConfigKey<Duration> DURATION =
            ConfigKey.duration(TokenOptions.LIFETIME, LIFETIME, "Time after which a token expires.");

    private TokenSetup() {}

    /**
     * The tokens of a cluster.
     *
     * @throws IllegalArgumentException with a sentence for who starts the server
     */
    public static SignedTokens signed(TokenOptions options, LongSupplier wallMilliseconds) {
        String name = options.options().getOrDefault(TokenOptions.METHOD, "");
        SecureDigestAlgorithm<Key, Key> method = method(name);
        Duration lifetime = lifetime(options.options().getOrDefault(TokenOptions.LIFETIME, ""));
        KeyPair keys = name.startsWith("HS") ? secret(options, name) : pair(options);
        JwtParserBuilder reader = Jwts.parser().json(new ClaimsReader());
        if (keys.verifying() instanceof SecretKey shared) {
            reader.verifyWith(shared);
        } else {
            reader.verifyWith((PublicKey) keys.verifying());
        }
        JsonWebTokens tokens = new JsonWebTokens(method, keys.signing(), reader.build(), lifetime, wallMilliseconds);
        try {
            if (tokens.sign("", 0).filter(probe -> tokens.read(probe).isEmpty()).isPresent()) {
                throw new IllegalArgumentException("auth: public and private keys don't match (" + SETTING + ")");
            }
        } catch (InvalidKeyException weak) {
            throw new IllegalArgumentException(
                    SETTING + ": the key is not suitable for sign-method=" + name + ": " + weak.getMessage(), weak);
        }
        return tokens;
    }

    /** With no lifetime at all nobody could log in any more, which nobody asks for: as elsewhere, nothing means the default. */
    private static Duration lifetime(String given) {
        Duration lifetime = given.isEmpty() ? LIFETIME : DURATION.parse(given);
        return lifetime.isNegative() || lifetime.isZero() ? LIFETIME : lifetime;
    }

    /** @param signing absent if there is only a public key */
    private record KeyPair(Optional<Key> signing, Key verifying) {}

    @SuppressWarnings("unchecked") // the library checks the key's kind when it signs
    private static SecureDigestAlgorithm<Key, Key> method(String name) {
        SecureDigestAlgorithm<?, ?> method =
                name.equals("none") ? null : Jwts.SIG.get().get(name);
        if (method == null) {
            throw new IllegalArgumentException("auth: invalid auth signature method (" + SETTING + ": sign-method must"
                    + " be one of RS256, RS384, RS512, PS256, PS384, PS512, ES256, ES384, ES512, HS256, HS384, HS512"
                    + " and EdDSA)");
        }
        return (SecureDigestAlgorithm<Key, Key>) method;
    }

    private static KeyPair secret(TokenOptions options, String method) {
        byte[] secret =
                SigningKeys.secret(file(options, TokenOptions.PRIVATE_KEY).orElseThrow(TokenSetup::noKey));
        int needed = Integer.parseInt(method.substring(2)) / Byte.SIZE;
        if (secret.length < needed) {
            throw new IllegalArgumentException(SETTING + ": the secret in priv-key has " + secret.length
                    + " bytes, but " + method + " needs at least " + needed + " random bytes");
        }
        SecretKey key = Keys.hmacShaKeyFor(secret);
        return new KeyPair(Optional.of(key), key);
    }

    private static KeyPair pair(TokenOptions options) {
        Optional<PrivateKey> signing = file(options, TokenOptions.PRIVATE_KEY).map(SigningKeys::privateKey);
        Optional<PublicKey> verifying = file(options, TokenOptions.PUBLIC_KEY)
                .map(file -> SigningKeys.publicKey(file)
                        .orElseThrow(() -> new IllegalArgumentException(
                                file + " contains neither a public key nor a certificate")));
        if (verifying.isEmpty()) {
            verifying = file(options, TokenOptions.PRIVATE_KEY).flatMap(SigningKeys::publicKey);
        }
        return new KeyPair(signing.map(Key.class::cast), verifying.orElseThrow(TokenSetup::noKey));
    }

    private static Optional<NamedFile> file(TokenOptions options, String name) {
        return Optional.ofNullable(options.options().get(name))
                .filter(path -> !path.isEmpty())
                .map(path -> new NamedFile(SETTING + "=…," + name, Path.of(path)));
    }

    private static IllegalArgumentException noKey() {
        return new IllegalArgumentException("auth: missing key data (" + SETTING
                + " needs priv-key=<file>, or pub-key=<file> for a member that only verifies tokens)");
    }
}

package io.kvorum.server.token;

import io.jsonwebtoken.io.Deserializer;
import io.jsonwebtoken.io.SerialException;
import io.kvorum.engine.config.SignedTokens.Claims;
import java.io.Reader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Reads a JWT's claims as etcd does, so that tokens from an external issuer grant the same access. Only the user name, the revision and the
 * validity period are used; all other claims are ignored, whatever their type.
 *
 * <p>The library would reject a token whose registered claims it considers invalid. They are therefore renamed before the library sees
 * them, so that it verifies only the signature.
 */
final class ClaimsReader implements Deserializer<Map<String, ?>> {
    private static final String USER = "username";
    private static final String REVISION = "revision";
    private static final String NOT_BEFORE = "nbf";
    private static final String EXPIRATION = "exp";
    private static final List<String> KNOWN_TO_LIBRARY =
            List.of("iss", "sub", "aud", EXPIRATION, NOT_BEFORE, "iat", "jti");
    private static final String HIDDEN = "claim ";

    private final Deserializer<?> json = ServiceLoader.load(Deserializer.class, Deserializer.class.getClassLoader())
            .findFirst()
            .orElseThrow();

    @Override
    @Deprecated
    public Map<String, ?> deserialize(byte[] bytes) {
        throw new UnsupportedOperationException("the library reads from streams");
    }

    @Override
    public Map<String, ?> deserialize(Reader reader) {
        if (!(json.deserialize(reader) instanceof Map<?, ?> content)) {
            throw new SerialException("not a JSON object");
        }
        Map<String, Object> claims = new HashMap<>();
        content.forEach((name, value) -> {
            // A null differs from an absent claim. An empty list stands for it, because that is neither a time nor a
            // user name.
            Object given = value == null ? List.of() : value;
            claims.put(KNOWN_TO_LIBRARY.contains(name) ? HIDDEN + name : (String) name, given);
        });
        return claims;
    }

    /** The token's claims; empty if a required one is missing, or one that is used has the wrong type. */
    static Optional<Claims> claims(Map<String, ?> read) {
        if (read.get(USER) instanceof String user && read.get(REVISION) instanceof Number revision) {
            Object begin = read.get(HIDDEN + NOT_BEFORE);
            Object end = read.get(HIDDEN + EXPIRATION);
            if (isTime(begin) && isTime(end)) {
                return Optional.of(new Claims(
                        user,
                        (long) revision.doubleValue(),
                        begin instanceof Number time ? milliseconds(time) : Long.MIN_VALUE,
                        end instanceof Number time ? milliseconds(time) : Long.MAX_VALUE));
            }
        }
        return Optional.empty();
    }

    private static boolean isTime(Object claim) {
        return claim == null || claim instanceof Number seconds && Math.abs(seconds.doubleValue()) < Long.MAX_VALUE;
    }

    /** Converts seconds to milliseconds, dropping the fraction. Saturates on overflow. */
    private static long milliseconds(Number seconds) {
        return (long) (((long) seconds.doubleValue()) * 1_000.0);
    }
}

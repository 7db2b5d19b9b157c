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
 * Reads the claims of a token as etcd does, so that those of an issuer of one's own open what they open there: who it is, the
 * revision and the times count, and whatever else the issuer says of itself, in whatever form, does not.
 *
 * <p>The library would refuse a token whose other claims it does not like. It gets them under names that it does not know, and
 * judges the signature alone.
 */
final class ClaimsReader implements Deserializer<Map<String, ?>> {
    private static final String USER = "username";
    private static final String REVISION = "revision";
    private static final String BEGIN = "nbf";
    private static final String END = "exp";
    private static final List<String> KNOWN_TO_LIBRARY = List.of("iss", "sub", "aud", END, BEGIN, "iat", "jti");
    private static final String HIDDEN = "claim ";

    private final Deserializer<?> json =
            ServiceLoader.load(Deserializer.class).findFirst().orElseThrow();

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
            // A null is no time, and not the same as no claim.
            Object given = value == null ? "null" : value;
            claims.put(KNOWN_TO_LIBRARY.contains(name) ? HIDDEN + name : (String) name, given);
        });
        return claims;
    }

    /** What the token says; empty if something that counts is missing or has another form. */
    static Optional<Claims> claims(Map<String, ?> read) {
        if (read.get(USER) instanceof String user && read.get(REVISION) instanceof Number revision) {
            Object begin = read.get(HIDDEN + BEGIN);
            Object end = read.get(HIDDEN + END);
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

    /** Of a number of seconds, whose fraction does not count; one that is too large is the end of time. */
    private static long milliseconds(Number seconds) {
        return (long) (((long) seconds.doubleValue()) * 1_000.0);
    }
}

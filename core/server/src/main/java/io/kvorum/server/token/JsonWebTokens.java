package io.kvorum.server.token;

import io.jsonwebtoken.Jws;
import io.jsonwebtoken.JwtException;
import io.jsonwebtoken.JwtParser;
import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.security.SecureDigestAlgorithm;
import io.kvorum.engine.config.SignedTokens;
import java.security.Key;
import java.time.Duration;
import java.util.Date;
import java.util.Optional;
import java.util.function.LongSupplier;

/** JSON Web Tokens with etcd's claims, so that either server reads those of the other (R216). */
final class JsonWebTokens implements SignedTokens {
    private static final String USER = "username";
    private static final String REVISION = "revision";

    private final SecureDigestAlgorithm<Key, Key> method;
    private final Optional<Key> signing;
    private final JwtParser reader;
    private final Duration lifetime;
    private final LongSupplier wallMilliseconds;

    /** @param signing absent if this member only reads tokens */
    JsonWebTokens(
            SecureDigestAlgorithm<Key, Key> method,
            Optional<Key> signing,
            JwtParser reader,
            Duration lifetime,
            LongSupplier wallMilliseconds) {
        this.method = method;
        this.signing = signing;
        this.reader = reader;
        this.lifetime = lifetime;
        this.wallMilliseconds = wallMilliseconds;
    }

    @Override
    public Optional<String> sign(String user, long authRevision) {
        return signing.map(key -> Jwts.builder()
                .header()
                .type("JWT")
                .and()
                .claim(USER, user)
                .claim(REVISION, authRevision)
                .expiration(new Date(wallMilliseconds.getAsLong() + lifetime.toMillis()))
                .signWith(key, method)
                .compact());
    }

    @Override
    public Optional<Claims> read(String token) {
        try {
            Jws<io.jsonwebtoken.Claims> signed = reader.parseSignedClaims(token);
            return signed.getHeader().getAlgorithm().equals(method.getId())
                    ? ClaimsReader.claims(signed.getPayload())
                    : Optional.empty();
        } catch (JwtException | IllegalArgumentException noToken) {
            return Optional.empty();
        }
    }
}

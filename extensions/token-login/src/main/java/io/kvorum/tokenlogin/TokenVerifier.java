package io.kvorum.tokenlogin;

import io.jsonwebtoken.Claims;
import io.jsonwebtoken.ExpiredJwtException;
import io.jsonwebtoken.Header;
import io.jsonwebtoken.JwsHeader;
import io.jsonwebtoken.JwtParser;
import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.PrematureJwtException;
import io.jsonwebtoken.UnsupportedJwtException;
import io.jsonwebtoken.security.KeyException;
import io.jsonwebtoken.security.PublicJwk;
import io.jsonwebtoken.security.SignatureException;
import io.kvorum.spi.auth.Identity;
import io.kvorum.spi.runtime.Clock;
import java.security.Key;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;

/** Verifies a token's signature and claims with the keys that are currently cached. Thread-safe; does not block. */
final class TokenVerifier {
    /** The accepted algorithms, with the key type of each. */
    private static final Map<String, String> KEY_TYPES = Map.of(
            "RS256", "RSA", "RS384", "RSA", "RS512", "RSA", "PS256", "RSA", "PS384", "RSA", "PS512", "RSA", "ES256",
            "EC", "ES384", "EC", "ES512", "EC", "EdDSA", "OKP");

    /** How far the issuer's clock may be ahead. It does not extend a token's lifetime. */
    private static final long CLOCK_SKEW_SECONDS = 60;

    private final String issuer;
    private final String audience;
    private final IssuerKeys keys;
    private final ClaimMapping mapping;
    private final Clock clock;
    private final JwtParser parser;

    @SuppressWarnings("JavaUtilDate") // JJWT's API
    TokenVerifier(String issuer, String audience, IssuerKeys keys, ClaimMapping mapping, Clock clock) {
        this.issuer = issuer;
        this.audience = audience;
        this.keys = keys;
        this.mapping = mapping;
        this.clock = clock;
        this.parser = Jwts.parser()
                .keyLocator(this::keyFor)
                .clock(() -> new Date(clock.wallMilliseconds()))
                .clockSkewSeconds(CLOCK_SKEW_SECONDS)
                .build();
    }

    /** @throws RejectedToken if the token is invalid */
    Identity verify(String token) {
        Claims claims = parse(token);
        if (!issuer.equals(claims.getIssuer())) {
            throw new RejectedToken(Rejection.ISSUER);
        }
        if (claims.getAudience() == null || !claims.getAudience().contains(audience)) {
            throw new RejectedToken(Rejection.AUDIENCE);
        }
        Instant expires = claims.getExpiration() == null
                ? Instant.MIN
                : claims.getExpiration().toInstant();
        if (!expires.isAfter(Instant.ofEpochMilli(clock.wallMilliseconds()))) {
            throw new RejectedToken(Rejection.EXPIRED);
        }
        return mapping.identity(claims, expires);
    }

    /** Drops JJWT's exceptions, because their messages can quote the token. */
    private Claims parse(String token) {
        try {
            return parser.parseSignedClaims(token).getPayload();
        } catch (RejectedToken rejected) {
            throw rejected;
        } catch (ExpiredJwtException expired) {
            throw new RejectedToken(Rejection.EXPIRED);
        } catch (PrematureJwtException early) {
            throw new RejectedToken(Rejection.NOT_YET_VALID);
        } catch (SignatureException mismatch) {
            throw new RejectedToken(Rejection.SIGNATURE);
        } catch (UnsupportedJwtException | KeyException unsupported) {
            throw new RejectedToken(Rejection.ALGORITHM);
        } catch (RuntimeException | StackOverflowError malformed) { // Deeply nested JSON can overflow the stack.
            throw new RejectedToken(Rejection.MALFORMED);
        }
    }

    /** Uses only the issuer's keys, never a key or URL in the header. Without a key ID, exactly one key must fit. */
    private Key keyFor(Header header) {
        String algorithm = header.getAlgorithm();
        if (!(header instanceof JwsHeader signed) || !KEY_TYPES.containsKey(algorithm)) {
            throw new RejectedToken(Rejection.ALGORITHM);
        }
        String id = signed.getKeyId();
        List<PublicJwk<?>> candidates = keys.current().stream()
                .filter(key -> id == null || id.equals(key.getId()))
                .filter(key -> key.getType().equals(KEY_TYPES.get(algorithm)))
                .filter(key -> key.getAlgorithm() == null || key.getAlgorithm().equals(algorithm))
                .toList();
        if (candidates.size() != 1) {
            throw new RejectedToken(Rejection.UNKNOWN_KEY);
        }
        return candidates.get(0).toKey();
    }
}

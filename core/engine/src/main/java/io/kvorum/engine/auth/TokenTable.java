package io.kvorum.engine.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import io.kvorum.engine.config.TokenScheme;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.state.access.Caller;
import io.kvorum.state.auth.IssuedTokens;
import java.time.Duration;

/**
 * Who has logged in, by a digest of the token: the token itself is known to its owner alone. In memory only, and each member
 * forgets by itself what was not used there for a lifetime (R215). Any thread.
 */
public final class TokenTable implements IssuedTokens {
    /** Logins that are remembered at once. Beyond it nobody else gets a token. */
    static final int TOKENS_MAX = 200_000;

    /** With other schemes, only the logins of outside users are read from the table. */
    private static final Duration OUTSIDE_LIFETIME = Duration.ofMinutes(5);

    private final Cache<ByteString, Caller> users;

    /** @param scheme says how long one that is not used is remembered */
    public TokenTable(TokenScheme scheme, Clock clock) {
        Duration lifetime =
                scheme instanceof TokenScheme.Remembered remembered ? remembered.lifetime() : OUTSIDE_LIFETIME;
        this.users = Caffeine.newBuilder()
                .expireAfterAccess(lifetime)
                .ticker(clock::nanoseconds)
                .executor(Runnable::run)
                .build();
    }

    boolean isFull() {
        if (users.estimatedSize() < TOKENS_MAX) {
            return false;
        }
        users.cleanUp();
        return users.estimatedSize() >= TOKENS_MAX;
    }

    @Override
    public void add(ByteString tokenDigest, Caller user) {
        users.put(tokenDigest, user);
    }

    /** The user of a token, which lives on from now; null if nobody has it any more. */
    Caller userOf(ByteString tokenDigest) {
        return users.getIfPresent(tokenDigest);
    }

    @Override
    public void forget(String user) {
        users.asMap()
                .values()
                .removeIf(caller -> !caller.isOutside() && caller.user().equals(user));
    }

    @Override
    public void forgetAll() {
        users.invalidateAll();
    }
}

package io.kvorum.engine.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.engine.component.Component;
import io.kvorum.spi.auth.Authenticator;
import io.kvorum.spi.auth.Credential;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.cache.CacheMeters;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the authenticators' results for tokens and certificates, so that the rest of a call can look up its user without waiting.
 * A new call verifies its credential again after 10 seconds; open streams use the cached user until it expires. Thread-safe.
 */
public final class OutsideUsers implements Component {
    private static final long REUSE_NANOS = Duration.ofSeconds(10).toNanos();

    /** Long enough that a call which passes both the interceptors and the engine is verified only once. */
    private static final Duration REJECTION_REUSE = Duration.ofSeconds(1);

    /** Longer passwords and tokens are invalid. */
    private static final int SECRET_LENGTH_MAX = 32 * 1024;

    private static final int USERS_BYTES_MAX = 32 << 20;
    private static final int REJECTIONS_BYTES_MAX = 1 << 20;

    // Estimates of heap use
    private static final int ENTRY_BYTES = 256;
    private static final int ROLE_BYTES = 64;
    private static final int CERTIFICATE_BYTES = 4096;

    private final AuthenticatorChain chain;
    private final Clock clock;
    private final CacheMeters meters;
    private final Cache<Credential, Verified> users;
    private final Cache<Credential, Boolean> rejections;

    private record Verified(OutsideUser user, long atNanos) {}

    /** @param authenticators by name, in the order in which they are tried; not empty */
    public OutsideUsers(Map<String, Authenticator> authenticators, NodeRuntime runtime) {
        this.chain = new AuthenticatorChain(authenticators, runtime);
        this.clock = runtime.clock();
        long usersBytes = Math.min(USERS_BYTES_MAX, runtime.clientMemory().bytesMax() / 6);
        this.meters = CacheMeters.ofBytes(runtime.metrics(), "authenticator", () -> usersBytes + REJECTIONS_BYTES_MAX);
        this.users = Caffeine.newBuilder()
                .maximumWeight(usersBytes)
                .weigher((Credential credential, Verified verified) ->
                        bytes(credential) + ROLE_BYTES * verified.user().roles().size())
                .expireAfter(Expiry.writing((Credential credential, Verified verified) -> Duration.ofMillis(
                        Math.max(0, verified.user().expiresMilliseconds() - clock.wallMilliseconds()))))
                .ticker(clock::nanoseconds)
                .executor(Runnable::run)
                .build();
        this.rejections = Caffeine.newBuilder()
                .maximumWeight(REJECTIONS_BYTES_MAX)
                .weigher((Credential credential, Boolean rejected) -> bytes(credential))
                .expireAfterWrite(REJECTION_REUSE)
                .ticker(clock::nanoseconds)
                .executor(Runnable::run)
                .build();
    }

    private static int bytes(Credential credential) {
        return ENTRY_BYTES
                + (credential instanceof Credential.Certificate certificate
                        ? CERTIFICATE_BYTES * certificate.chain().size()
                        : ((Credential.Token) credential).value().length());
    }

    /** The user of a token or certificate that has been verified, or null. It may have just expired. */
    OutsideUser cached(Credential credential) {
        Verified verified = users.getIfPresent(credential);
        return verified == null ? null : verified.user();
    }

    /**
     * Brings {@link #cached} up to date for a token or certificate.
     *
     * @param reply fails if an authenticator fails
     * @param next runs on this thread or the call's executor, also if the credential is invalid
     */
    void verify(RequestContext context, Credential credential, Reply<?> reply, Runnable next) {
        Verified verified = users.getIfPresent(credential);
        if ((verified != null && clock.nanoseconds() - verified.atNanos() < REUSE_NANOS)
                || (credential instanceof Credential.Token token
                        && token.value().length() > SECRET_LENGTH_MAX)
                || rejections.getIfPresent(credential) != null) {
            meters.hits().increment();
            next.run();
            return;
        }
        meters.misses().increment();
        Reply<Optional<OutsideUser>> resumed = onExecutor(context, Reply.of(user -> next.run(), reply::fail));
        chain.authenticate(credential, resumed.from(user -> remember(credential, user)));
    }

    private Optional<OutsideUser> remember(Credential credential, Optional<OutsideUser> user) {
        if (user.isPresent()) {
            users.put(credential, new Verified(user.get(), clock.nanoseconds()));
        } else {
            users.invalidate(credential);
            rejections.put(credential, true);
        }
        return user;
    }

    /** Verifies a password. The result is not cached. */
    void login(RequestContext context, String user, String password, Reply<Optional<OutsideUser>> reply) {
        if (user.length() + password.length() > SECRET_LENGTH_MAX) {
            reply.complete(Optional.empty());
        } else {
            chain.authenticate(new Credential.Password(user, password), onExecutor(context, reply));
        }
    }

    /** Keeps the rest of the call off the authenticator's threads. */
    private static <A> Reply<A> onExecutor(RequestContext context, Reply<A> reply) {
        return Reply.of(
                result -> context.homeExecutor().execute(() -> reply.complete(result)),
                failure -> context.homeExecutor().execute(() -> reply.fail(failure)));
    }

    @Override
    public void close() {
        chain.close();
    }
}

package io.kvorum.engine.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.kvorum.api.CommonName;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.config.Authentication;
import io.kvorum.engine.config.SignedTokens;
import io.kvorum.engine.config.TokenScheme;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.access.Caller;
import io.kvorum.state.access.Rights;
import io.kvorum.state.auth.AuthStore;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Says who makes a call, and what those may read who go past the log. Any thread; nothing blocks. */
public final class Callers {
    /** Letters of tokens whose signatures are not checked again. */
    private static final int SIGNED_LETTERS_MAX = 4 << 20;

    private final Authentication rules;
    private final AuthStore store;
    private final TokenTable tokens;
    private final LongSupplier appliedIndex;
    private final Clock clock;
    private final Cache<String, Optional<SignedTokens.Claims>> signed = Caffeine.newBuilder()
            .maximumWeight(SIGNED_LETTERS_MAX)
            .weigher((String token, Optional<SignedTokens.Claims> claims) -> token.length())
            .executor(Runnable::run)
            .build();

    /** @param appliedIndex how far this member has applied and published */
    public Callers(Authentication rules, AuthStore store, TokenTable tokens, LongSupplier appliedIndex, Clock clock) {
        this.rules = rules;
        this.store = store;
        this.tokens = tokens;
        this.appliedIndex = appliedIndex;
        this.clock = clock;
    }

    /** Whether callers must say who they are; otherwise each is {@link Caller#ANONYMOUS}, whatever it says (R213). */
    public boolean areAsked() {
        return store.published().isEnabled();
    }

    /** Whether the call's token is of an entry that this member has yet to apply, so that it cannot be judged now (R215). */
    public boolean isAhead(RequestContext context) {
        if (!(rules.tokens() instanceof TokenScheme.Remembered)
                || context.token().isEmpty()) {
            return false;
        }
        RememberedToken token = RememberedToken.parse(context.token().get());
        return token != null && token.index() > appliedIndex.getAsLong();
    }

    /**
     * Who makes the call (R219).
     *
     * @throws KvorumException if it has a token that nobody has, or has no longer (R220)
     */
    public Caller identify(RequestContext context) {
        AuthView view = store.published();
        if (!view.isEnabled()) {
            return Caller.ANONYMOUS;
        }
        if (context.token().isPresent()) {
            Caller caller = ofToken(context.token().get(), view);
            if (caller == null) {
                throw new KvorumException(ErrorCode.INVALID_AUTH_TOKEN);
            }
            return caller;
        }
        if (!rules.byCertificate()
                || context.gateway()
                || context.certificateChain().isEmpty()) {
            return Caller.ANONYMOUS;
        }
        return CommonName.of(context.certificateChain().get(0))
                .map(name -> new Caller(name, view.revision()))
                .orElse(Caller.ANONYMOUS);
    }

    /** The name of who makes the call; empty if it says none that is true. */
    public String nameOf(RequestContext context) {
        try {
            return identify(context).user();
        } catch (KvorumException unknown) {
            return "";
        }
    }

    private Caller ofToken(String text, AuthView view) {
        if (rules.tokens() instanceof TokenScheme.Remembered) {
            RememberedToken token = RememberedToken.parse(text);
            String user = token == null ? null : tokens.userOf(token.digest());
            return user == null ? null : new Caller(user, view.revision());
        }
        if (rules.tokens() instanceof TokenScheme.Signed scheme) {
            return signed.get(text, scheme.tokens()::read)
                    .filter(claims -> claims.holdsAt(clock.wallMilliseconds()))
                    // Members alone have a revision below all others.
                    .filter(claims -> claims.authRevision() >= 0)
                    .map(claims -> new Caller(claims.user(), claims.authRevision()))
                    .orElse(null);
        }
        return null;
    }

    /** What a caller may do in the published state. */
    public Rights rightsOf(Caller caller) {
        return store.published().rightsOf(caller);
    }

    /**
     * Lets a caller read past the log.
     *
     * @param need looks at what is read, and throws {@link KvorumException} if it is too much
     * @param reply of the call
     * @return where the answer goes: it comes through unless the users have changed meanwhile (R236). Null if the caller may
     *     not read; the reply knows then
     */
    public <A> Reply<A> permit(Caller caller, Consumer<Rights> need, Reply<A> reply) {
        AuthView judged = store.published();
        Rights rights = judged.rightsOf(caller);
        if (rights == Rights.ALL) {
            return reply;
        }
        try {
            need.accept(rights);
        } catch (KvorumException refusal) {
            reply.fail(refusal);
            return null;
        }
        // A signed token may be of users that this member has yet to hear of; an older one opens all but keys (R216).
        long revision = Math.max(judged.revision(), caller.authRevision());
        return Reply.of(
                answer -> {
                    if (store.published().revision() != revision) {
                        reply.fail(new KvorumException(ErrorCode.AUTH_OLD_REVISION));
                    } else {
                        reply.complete(answer);
                    }
                },
                reply::fail);
    }

    /** Whether users or roles have changed since the caller was recognised. */
    public boolean isOutdated(Caller caller) {
        return caller.authRevision() != 0
                && caller.authRevision() != store.published().revision();
    }
}

package io.kvorum.engine.auth;

import com.google.protobuf.ByteString;
import io.kvorum.api.RequestContext;
import io.kvorum.api.authpb.User;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.access.Caller;
import java.util.function.BiConsumer;

/**
 * An identity that this member vouches for instead of a credential: the caller of a long call or of a plug-in's service, the service itself, or a transport. It travels
 * only in a {@link Carrier}, which only the server creates.
 */
public final class KnownCaller {
    /** The prefix of the local users that services act as. No credential identifies one of them. */
    private static final String SERVICE_PREFIX = "kvorum-service/";

    /** The member itself, which needs no permission. */
    public static final KnownCaller MEMBER = new KnownCaller(Caller.INTERNAL, null, Long.MAX_VALUE);

    /** A context that may carry a known caller. */
    public interface Carrier {
        /** Null if the context's credential identifies the caller. */
        KnownCaller knownCaller();
    }

    private final Caller caller;

    /** Null unless a local user has logged in. */
    private final ByteString passwordHash;

    /** Wall-clock time. */
    final long expiresMilliseconds;

    /** Whether the call's token is still presented at each step, so that this identity only adds to what the token permits. */
    final boolean keepsToken;

    private final boolean transport;

    /** Null unless this is a plug-in's own identity. */
    private final BiConsumer<String, KvorumException> onDenied;

    private KnownCaller(Caller caller, ByteString passwordHash, long expiresMilliseconds) {
        this(caller, passwordHash, expiresMilliseconds, false, false, null);
    }

    private KnownCaller(
            Caller caller,
            ByteString passwordHash,
            long expiresMilliseconds,
            boolean keepsToken,
            boolean transport,
            BiConsumer<String, KvorumException> onDenied) {
        this.keepsToken = keepsToken;
        this.transport = transport;
        this.onDenied = onDenied;
        this.caller = caller;
        this.passwordHash = passwordHash;
        this.expiresMilliseconds = expiresMilliseconds;
    }

    /** The identity for a service's own work. Its commands are those of any local user, so every release can apply them. */
    public static KnownCaller ofService(String service, BiConsumer<String, KvorumException> onDenied) {
        return new KnownCaller(new Caller(SERVICE_PREFIX + service, 0), null, Long.MAX_VALUE, false, false, onDenied);
    }

    /**
     * The identity that a transport lends to its clients. The name is under the prefix of services, because a new reserved prefix would
     * lock out existing users.
     *
     * @param onDenied gets the user's name and the error whenever it lacks a permission, as for a service; any thread
     */
    public static KnownCaller ofTransport(String transport, BiConsumer<String, KvorumException> onDenied) {
        return new KnownCaller(
                new Caller(SERVICE_PREFIX + "transport/" + transport, 0), null, Long.MAX_VALUE, false, true, onDenied);
    }

    /** Whether a call has a transport's identity. */
    public static boolean isTransport(RequestContext context) {
        KnownCaller known = in(context);
        return known != null && known.transport;
    }

    /** Whether a call has the own identity of a service or a transport. */
    public static boolean isPlugin(RequestContext context) {
        KnownCaller known = in(context);
        return known != null && known.onDenied != null;
    }

    /** Tells a plug-in's host that a call with its own identity was denied. Ignores other errors and callers. */
    public static void reportDenial(RequestContext context, KvorumException error) {
        if (error.is(ErrorCode.PERMISSION_DENIED) && isPlugin(context)) {
            KnownCaller known = in(context);
            known.onDenied.accept(known.user(), error);
        }
    }

    /**
     * Keeps a caller that has just been identified beyond the expiry of its token, as a watch does. Null if its credential must be checked
     * each time: a local user's certificate does not expire during a call, and an outdated signed token must not become current.
     */
    public static KnownCaller keep(Callers callers, RequestContext context, Caller caller) {
        KnownCaller known = in(context);
        if (known != null) {
            return known;
        }
        if (caller.isOutside()) {
            return new KnownCaller(caller, null, callers.outsideExpiry(context));
        }
        AuthView view = callers.view();
        User user = view.users().get(caller.user());
        return user == null || context.token().isEmpty() || caller.authRevision() != view.revision()
                ? null
                : new KnownCaller(caller, user.getPassword(), Long.MAX_VALUE);
    }

    KnownCaller keepingToken() {
        return new KnownCaller(caller, passwordHash, expiresMilliseconds, true, transport, onDenied);
    }

    /** Null if the context carries none. */
    public static KnownCaller in(RequestContext context) {
        return context instanceof Carrier carrier ? carrier.knownCaller() : null;
    }

    public static boolean isService(String user) {
        return user.startsWith(SERVICE_PREFIX);
    }

    public String user() {
        return caller.user();
    }

    /** @throws KvorumException if the identity has expired, the user was deleted, or its password was changed */
    Caller at(AuthView view, long nowMilliseconds) {
        if (isRevoked(view) || expiresMilliseconds <= nowMilliseconds) {
            throw ErrorCode.INVALID_AUTH_TOKEN.exception();
        }
        return this == MEMBER ? caller : new Caller(caller.user(), view.revision(), caller.outsideRoles());
    }

    boolean isRevoked(AuthView view) {
        User user = view.users().get(caller.user());
        // As for a new call, an outside user is rejected if a local user has its full name.
        return caller.isOutside()
                ? user != null
                : passwordHash != null && (user == null || !user.getPassword().equals(passwordHash));
    }
}

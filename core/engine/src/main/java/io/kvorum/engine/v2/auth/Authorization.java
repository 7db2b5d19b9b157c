package io.kvorum.engine.v2.auth;

import io.kvorum.api.CommonName;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.v2.AuthV2.KeyUse;
import io.kvorum.api.v2.AuthV2.Login;
import io.kvorum.api.v2.AuthView;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2pb.StoredRole;
import io.kvorum.api.v2pb.StoredUser;
import io.kvorum.engine.auth.KnownPasswords;
import io.kvorum.engine.auth.PasswordClient;
import io.kvorum.engine.auth.Passwords;
import io.kvorum.state.v2.auth.AuthState;
import io.kvorum.state.v2.auth.AuthV2Part;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Who may do what while users are switched on (V204-V209). Any thread. */
public final class Authorization {
    private static final String REST = "*";

    private final AuthV2Part users;
    private final V3Authentication v3;
    private final KnownPasswords passwords;

    public Authorization(AuthV2Part users, V3Authentication v3, Passwords passwords) {
        this.users = users;
        this.v3 = v3;
        this.passwords = new KnownPasswords(passwords);
    }

    /** By what a caller shows who it is, besides its certificate. */
    public static Optional<Login> loginOf(RequestContext context) {
        return context.passwordV2().map(password -> new Login(context.userV2().orElse(""), password));
    }

    public AuthView view() {
        return users.published().view();
    }

    /** As {@link io.kvorum.api.v2.AuthV2#mayUse}. */
    public void mayUse(RequestContext context, Optional<Login> login, KeyUse use, Reply<Boolean> reply) {
        AuthState state = users.published();
        if (!state.enabled()) {
            judgeWithoutUsers(context, login, reply);
        } else if (login.isEmpty() && named(context).isEmpty()) {
            StoredRole guest = state.role(AuthState.GUEST);
            reply.complete(guest != null && allows(guest, new KeyUse(use.key(), use.write(), false)));
        } else {
            judge(context, state, login, user -> isRoot(user) || allows(state, user, use), reply);
        }
    }

    /** As {@link io.kvorum.api.v2.AuthV2#mayManage}. */
    public void mayManage(RequestContext context, Optional<Login> login, Reply<Boolean> reply) {
        AuthState state = users.published();
        if (state.enabled()) {
            judge(context, state, login, Authorization::isRoot, reply);
        } else {
            judgeWithoutUsers(context, login, reply);
        }
    }

    private void judgeWithoutUsers(RequestContext context, Optional<Login> login, Reply<Boolean> reply) {
        if (v3.isEnabled()) {
            v3.isRoot(context, login, passwords, reply);
        } else {
            reply.complete(true);
        }
    }

    /** Whether only v3's role {@code root} is served. */
    public boolean isClosed() {
        return v3.isEnabled() && !users.areAsked();
    }

    /** Ends a wait that begins now, if v3 authentication is enabled later, or the API is closed or opened. */
    public Sink<KeyAnswer> guard(Sink<KeyAnswer> sink) {
        boolean withV3 = v3.isEnabled();
        boolean withV2 = users.areAsked();
        return new GuardedEvents(sink, () -> !v3.isEnabled() || (withV3 && withV2 == users.areAsked()));
    }

    /** Who a client's certificate says that it is (V181). */
    private static Optional<String> named(RequestContext context) {
        return context.certificateChain().stream().findFirst().flatMap(CommonName::of);
    }

    /** A wrong name or password is refused; nobody becomes a guest by it (V208). */
    private void judge(
            RequestContext context,
            AuthState state,
            Optional<Login> login,
            Predicate<StoredUser> rights,
            Reply<Boolean> reply) {
        Optional<String> name = login.isPresent() ? login.map(Login::user) : named(context);
        StoredUser user = name.map(state.users()::get).orElse(null);
        if (user == null || !rights.test(user)) {
            reply.complete(false);
        } else if (login.isEmpty()) {
            reply.complete(true);
        } else {
            // The request goes on where its caller is at home: the lane of passwords has others to serve.
            Reply<Boolean> atHome =
                    Reply.of(right -> context.homeExecutor().execute(() -> reply.complete(right)), reply::fail);
            passwords.matches(
                    new PasswordClient(context, login.get().user()),
                    login.get().password(),
                    user.getPasswordHash(),
                    atHome);
        }
    }

    private static boolean isRoot(StoredUser user) {
        return user.getRolesList().contains(AuthState.ROOT);
    }

    private static boolean allows(AuthState state, StoredUser user, KeyUse use) {
        for (String name : user.getRolesList()) {
            StoredRole role = state.role(name);
            if (role != null && allows(role, use)) {
                return true;
            }
        }
        return false;
    }

    private static boolean allows(StoredRole role, KeyUse use) {
        List<String> patterns = use.write() ? role.getWriteList() : role.getReadList();
        return patterns.stream().anyMatch(pattern -> matches(pattern, use));
    }

    /** V206. */
    private static boolean matches(String pattern, KeyUse use) {
        if (pattern.endsWith(REST)) {
            return use.key().startsWith(pattern.substring(0, pattern.length() - REST.length()));
        }
        return !use.recursive() && pattern.equals(use.key());
    }
}

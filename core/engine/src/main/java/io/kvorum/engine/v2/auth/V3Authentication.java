package io.kvorum.engine.v2.auth;

import io.kvorum.api.CommonName;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.authpb.User;
import io.kvorum.api.v2.AuthV2.Login;
import io.kvorum.engine.auth.KnownCaller;
import io.kvorum.engine.auth.KnownPasswords;
import io.kvorum.engine.auth.PasswordClient;
import io.kvorum.state.access.AuthView;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The v3 users, as the v2 API sees them. While only v3 authentication is enabled, the v2 API is closed to all but v3's role
 * {@code root}. This is decided before a request is proposed, so all releases apply a log alike. Any thread.
 *
 * @param users as of the last published change
 * @param byCertificate whether the common name of a client certificate is a user name
 */
public record V3Authentication(Supplier<AuthView> users, boolean byCertificate) {
    boolean isEnabled() {
        return users.get().isEnabled();
    }

    /** Replies whether the caller is a local v3 user with the role {@code root}. */
    void isRoot(RequestContext context, Optional<Login> login, KnownPasswords passwords, Reply<Boolean> reply) {
        Optional<String> name = login.map(Login::user).or(() -> certifiedName(context));
        User user = name.filter(given -> !KnownCaller.isService(given))
                .map(given -> users.get().users().get(given))
                .orElse(null);
        if (user == null || !user.getRolesList().contains(AuthView.ROOT)) {
            reply.complete(false);
        } else if (login.isEmpty()) {
            reply.complete(true);
        } else {
            passwords.matches(
                    new PasswordClient(context, login.get().user()),
                    login.get().password(),
                    user.getOptions().getNoPassword() ? "" : user.getPassword().toStringUtf8(),
                    // Frees the lane that checks passwords.
                    Reply.of(right -> context.homeExecutor().execute(() -> reply.complete(right)), reply::fail));
        }
    }

    private Optional<String> certifiedName(RequestContext context) {
        return byCertificate
                ? context.certificateChain().stream().findFirst().flatMap(CommonName::of)
                : Optional.empty();
    }
}

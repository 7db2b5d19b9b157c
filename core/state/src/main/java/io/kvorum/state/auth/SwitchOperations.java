package io.kvorum.state.auth;

import io.kvorum.api.answer.Header;
import io.kvorum.api.authpb.User;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthDisableResponse;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableResponse;
import io.kvorum.api.kvorumpb.Login;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Operations;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Turn;
import java.util.List;
import java.util.function.Supplier;

/** Whether users count, and who has logged in. Apply lane. */
final class SwitchOperations {
    private final AuthStore store;
    private final IssuedTokens tokens;
    private final Supplier<Header> header;

    SwitchOperations(AuthStore store, IssuedTokens tokens, Supplier<Header> header) {
        this.store = store;
        this.tokens = tokens;
        this.header = header;
    }

    List<Handler<?, ?>> handlers() {
        return List.of(
                Handler.answering(Operations.AUTH_ENABLE, this::enable),
                Handler.answering(Operations.AUTH_DISABLE, this::disable),
                // Whoever proposes it has compared the password.
                Handler.answering(Operations.LOGIN, this::login).permittedBy((login, rights) -> {}));
    }

    /** R210. */
    private AuthEnableResponse enable(AuthEnableRequest request, Turn turn) {
        AuthView view = store.newest();
        if (!view.isEnabled()) {
            User root = view.users().get(AuthView.ROOT);
            if (root == null) {
                throw new KvorumException(ErrorCode.ROOT_USER_MISSING);
            }
            if (!root.getRolesList().contains(AuthView.ROOT)) {
                throw new KvorumException(ErrorCode.ROOT_ROLE_MISSING);
            }
            store.change(view.withEnabled(true), turn.batch());
        }
        return AuthEnableResponse.newBuilder()
                .setHeader(header.get().toMessage())
                .build();
    }

    /** R211. */
    private AuthDisableResponse disable(AuthDisableRequest request, Turn turn) {
        AuthView view = store.newest();
        if (view.isEnabled()) {
            store.change(view.withEnabled(false).next(), turn.batch());
            tokens.forgetAll();
        }
        return AuthDisableResponse.newBuilder()
                .setHeader(header.get().toMessage())
                .build();
    }

    /** R214, R215: every member knows the token from this entry on. The answer is the entry's index. */
    private Long login(Login login, Turn turn) {
        AuthView view = store.newest();
        if (!view.isEnabled()) {
            throw new KvorumException(ErrorCode.AUTH_NOT_ENABLED);
        }
        if (login.getAuthRevision() != view.revision()) {
            throw new KvorumException(ErrorCode.AUTH_OLD_REVISION);
        }
        tokens.add(
                login.getTokenDigest(),
                new Caller(login.getUser(), view.revision(), turn.caller().outsideRoles()));
        return turn.index();
    }
}

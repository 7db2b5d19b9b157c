package io.kvorum.state.auth;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Header;
import io.kvorum.api.authpb.User;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddResponse;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordResponse;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteResponse;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.command.Operations;
import io.kvorum.state.part.Handler;
import io.kvorum.state.part.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Changes of users (R230-R232). Passwords come as bcrypt hashes. Apply lane. */
final class UserOperations {
    private final AuthStore store;
    private final IssuedTokens tokens;
    private final Supplier<Header> header;

    UserOperations(AuthStore store, IssuedTokens tokens, Supplier<Header> header) {
        this.store = store;
        this.tokens = tokens;
        this.header = header;
    }

    List<Handler<?, ?>> handlers() {
        return List.of(
                Handler.answering(Operations.USER_ADD, this::add),
                Handler.answering(Operations.USER_DELETE, this::delete),
                Handler.answering(Operations.USER_CHANGE_PASSWORD, this::changePassword),
                Handler.answering(Operations.USER_GRANT_ROLE, this::grantRole),
                Handler.answering(Operations.USER_REVOKE_ROLE, this::revokeRole));
    }

    private AuthUserAddResponse add(AuthUserAddRequest request, Turn turn) {
        if (request.getName().isEmpty()) {
            throw new KvorumException(ErrorCode.USER_EMPTY);
        }
        if (store.newest().users().containsKey(request.getName())) {
            throw new KvorumException(ErrorCode.USER_EXISTS);
        }
        put(
                User.newBuilder()
                        .setName(ByteString.copyFromUtf8(request.getName()))
                        .setPassword(ByteString.copyFromUtf8(request.getHashedPassword()))
                        .setOptions(request.getOptions())
                        .build(),
                turn);
        return AuthUserAddResponse.newBuilder().setHeader(header()).build();
    }

    private AuthUserDeleteResponse delete(AuthUserDeleteRequest request, Turn turn) {
        AuthView view = store.newest();
        if (view.isEnabled() && request.getName().equals(AuthView.ROOT)) {
            throw new KvorumException(ErrorCode.INVALID_AUTH_MANAGEMENT);
        }
        AuthRows.delete(view.user(request.getName()), turn.batch());
        store.change(view.withoutUser(request.getName()), turn.batch());
        tokens.forget(request.getName());
        return AuthUserDeleteResponse.newBuilder().setHeader(header()).build();
    }

    /** One who logs in by certificate alone stays without a password. */
    private AuthUserChangePasswordResponse changePassword(AuthUserChangePasswordRequest request, Turn turn) {
        User user = store.newest().user(request.getName());
        ByteString password = user.getOptions().getNoPassword()
                ? ByteString.EMPTY
                : ByteString.copyFromUtf8(request.getHashedPassword());
        put(user.toBuilder().setPassword(password).build(), turn);
        tokens.forget(request.getName());
        return AuthUserChangePasswordResponse.newBuilder().setHeader(header()).build();
    }

    private AuthUserGrantRoleResponse grantRole(AuthUserGrantRoleRequest request, Turn turn) {
        AuthView view = store.newest();
        User user = view.user(request.getUser());
        if (!request.getRole().equals(AuthView.ROOT)) {
            view.role(request.getRole());
        }
        if (!user.getRolesList().contains(request.getRole())) {
            List<String> roles = new ArrayList<>(user.getRolesList());
            roles.add(request.getRole());
            roles.sort(AuthView.BY_BYTES);
            put(user.toBuilder().clearRoles().addAllRoles(roles).build(), turn);
        }
        return AuthUserGrantRoleResponse.newBuilder().setHeader(header()).build();
    }

    private AuthUserRevokeRoleResponse revokeRole(AuthUserRevokeRoleRequest request, Turn turn) {
        AuthView view = store.newest();
        if (view.isEnabled()
                && request.getName().equals(AuthView.ROOT)
                && request.getRole().equals(AuthView.ROOT)) {
            throw new KvorumException(ErrorCode.INVALID_AUTH_MANAGEMENT);
        }
        User user = view.user(request.getName());
        if (!user.getRolesList().contains(request.getRole())) {
            throw new KvorumException(ErrorCode.ROLE_NOT_GRANTED);
        }
        put(RoleOperations.without(user, request.getRole()), turn);
        return AuthUserRevokeRoleResponse.newBuilder().setHeader(header()).build();
    }

    private void put(User user, Turn turn) {
        AuthRows.put(user, turn.batch());
        store.change(store.newest().with(user), turn.batch());
    }

    private ResponseHeader header() {
        return header.get().toMessage();
    }
}

package io.kvorum.engine;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.kvorum.api.Auth;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.Header;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.Role;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthDisableResponse;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableResponse;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddResponse;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteResponse;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetResponse;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionResponse;
import io.kvorum.api.etcdserverpb.AuthRoleListRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListResponse;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionResponse;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthStatusResponse;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddResponse;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordResponse;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteResponse;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetResponse;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleResponse;
import io.kvorum.api.etcdserverpb.AuthUserListRequest;
import io.kvorum.api.etcdserverpb.AuthUserListResponse;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleResponse;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.auth.Logins;
import io.kvorum.engine.auth.Passwords;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.formats.HashedPassword;
import io.kvorum.state.access.AuthView;
import io.kvorum.state.access.Caller;
import io.kvorum.state.access.Rights;
import io.kvorum.state.auth.AuthStore;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Users and roles: changes go to the log with hashes in the place of passwords, questions are answered from the state. */
final class AuthService implements Auth {
    /** What the role of root shows where it exists as a role (R233). */
    private static final Permission EVERYTHING = Permission.newBuilder()
            .setPermType(Permission.Type.READWRITE)
            .setRangeEnd(ByteString.copyFrom(new byte[1]))
            .build();

    private final CallGate calls;
    private final Proposals proposals;
    private final ReadGate gate;
    private final AuthStore store;
    private final Passwords passwords;
    private final Logins logins;
    private final Supplier<Header> header;

    /** @param header of this moment: its revision is the published one of the keys (R20h) */
    AuthService(
            CallGate calls,
            Proposals proposals,
            ReadGate gate,
            AuthStore store,
            Passwords passwords,
            Logins logins,
            Supplier<Header> header) {
        this.calls = calls;
        this.proposals = proposals;
        this.gate = gate;
        this.store = store;
        this.passwords = passwords;
        this.logins = logins;
        this.header = header;
    }

    @Override
    public void authEnable(RequestContext context, AuthEnableRequest request, Reply<AuthEnableResponse> reply) {
        change(context, Operations.AUTH_ENABLE, request, reply);
    }

    @Override
    public void authDisable(RequestContext context, AuthDisableRequest request, Reply<AuthDisableResponse> reply) {
        change(context, Operations.AUTH_DISABLE, request, reply);
    }

    @Override
    public void authStatus(RequestContext context, AuthStatusRequest request, Reply<AuthStatusResponse> reply) {
        ask(
                context,
                request,
                reply,
                rights -> {},
                view -> AuthStatusResponse.newBuilder()
                        .setHeader(header())
                        .setEnabled(view.isEnabled())
                        .setAuthRevision(view.revision())
                        .build());
    }

    /** Not even a wrong token is in the way: a client whose token has ended may send it along when it asks for another one. */
    @Override
    public void authenticate(RequestContext context, AuthenticateRequest request, Reply<AuthenticateResponse> reply) {
        if (calls.admits(context, reply)) {
            logins.login(
                    context,
                    request,
                    reply.from(token -> AuthenticateResponse.newBuilder()
                            .setHeader(header())
                            .setToken(token)
                            .build()));
        }
    }

    @Override
    public void userAdd(RequestContext context, AuthUserAddRequest request, Reply<AuthUserAddResponse> reply) {
        AuthUserAddRequest.Builder hashed = request.toBuilder().clearPassword().clearHashedPassword();
        calls.admit(
                context,
                request,
                reply,
                caller -> hash(
                        context,
                        !request.getOptions().getNoPassword(),
                        request.getPassword(),
                        reply,
                        hash -> proposals.propose(
                                context,
                                caller,
                                Operations.USER_ADD,
                                hashed.setHashedPassword(hash).build(),
                                reply)));
    }

    @Override
    public void userChangePassword(
            RequestContext context,
            AuthUserChangePasswordRequest request,
            Reply<AuthUserChangePasswordResponse> reply) {
        AuthUserChangePasswordRequest.Builder hashed =
                request.toBuilder().clearPassword().clearHashedPassword();
        calls.admit(
                context,
                request,
                reply,
                caller -> newHash(
                        context,
                        request,
                        reply,
                        hash -> proposals.propose(
                                context,
                                caller,
                                Operations.USER_CHANGE_PASSWORD,
                                hashed.setHashedPassword(hash).build(),
                                reply)));
    }

    /** Without either field the hash is empty: a forgotten field must not open the account to everybody. */
    private void newHash(
            RequestContext context, AuthUserChangePasswordRequest request, Reply<?> reply, Consumer<String> next) {
        if (request.getPassword().isEmpty()) {
            HashedPassword.decode(request.getHashedPassword())
                    .ifPresentOrElse(
                            next, () -> reply.fail(new KvorumException(ErrorCode.PASSWORD_FOR_NO_PASSWORD_USER)));
        } else {
            hash(context, true, request.getPassword(), reply, next);
        }
    }

    /** Hashes a password that is {@code wanted}. Else the hash is empty, which no password matches. */
    private void hash(RequestContext context, boolean wanted, String password, Reply<?> reply, Consumer<String> next) {
        if (wanted) {
            passwords.hash(context, password, Reply.of(next, reply::fail));
        } else {
            next.accept("");
        }
    }

    /** Everybody may ask for himself (R227). */
    @Override
    public void userGet(RequestContext context, AuthUserGetRequest request, Reply<AuthUserGetResponse> reply) {
        Consumer<Rights> need = rights -> {
            if (!rights.isUser(request.getName())) {
                rights.requireRoot();
            }
        };
        ask(
                context,
                request,
                reply,
                need,
                view -> AuthUserGetResponse.newBuilder()
                        .setHeader(header())
                        .addAllRoles(view.user(request.getName()).getRolesList())
                        .build());
    }

    @Override
    public void userList(RequestContext context, AuthUserListRequest request, Reply<AuthUserListResponse> reply) {
        ask(
                context,
                request,
                reply,
                Rights::requireRoot,
                view -> AuthUserListResponse.newBuilder()
                        .setHeader(header())
                        .addAllUsers(view.users().keySet())
                        .build());
    }

    @Override
    public void userDelete(RequestContext context, AuthUserDeleteRequest request, Reply<AuthUserDeleteResponse> reply) {
        change(context, Operations.USER_DELETE, request, reply);
    }

    @Override
    public void userGrantRole(
            RequestContext context, AuthUserGrantRoleRequest request, Reply<AuthUserGrantRoleResponse> reply) {
        change(context, Operations.USER_GRANT_ROLE, request, reply);
    }

    @Override
    public void userRevokeRole(
            RequestContext context, AuthUserRevokeRoleRequest request, Reply<AuthUserRevokeRoleResponse> reply) {
        change(context, Operations.USER_REVOKE_ROLE, request, reply);
    }

    @Override
    public void roleAdd(RequestContext context, AuthRoleAddRequest request, Reply<AuthRoleAddResponse> reply) {
        change(context, Operations.ROLE_ADD, request, reply);
    }

    /** Everybody may ask for a role of his own (R227). */
    @Override
    public void roleGet(RequestContext context, AuthRoleGetRequest request, Reply<AuthRoleGetResponse> reply) {
        Consumer<Rights> need = rights -> {
            if (!rights.hasRole(request.getRole())) {
                rights.requireRoot();
            }
        };
        ask(context, request, reply, need, view -> {
            Role role = view.role(request.getRole());
            AuthRoleGetResponse.Builder answer =
                    AuthRoleGetResponse.newBuilder().setHeader(header());
            if (request.getRole().equals(AuthView.ROOT)) {
                answer.addPerm(EVERYTHING);
            } else {
                answer.addAllPerm(role.getKeyPermissionList());
            }
            return answer.build();
        });
    }

    @Override
    public void roleList(RequestContext context, AuthRoleListRequest request, Reply<AuthRoleListResponse> reply) {
        ask(
                context,
                request,
                reply,
                Rights::requireRoot,
                view -> AuthRoleListResponse.newBuilder()
                        .setHeader(header())
                        .addAllRoles(view.roles().keySet())
                        .build());
    }

    @Override
    public void roleDelete(RequestContext context, AuthRoleDeleteRequest request, Reply<AuthRoleDeleteResponse> reply) {
        change(context, Operations.ROLE_DELETE, request, reply);
    }

    @Override
    public void roleGrantPermission(
            RequestContext context,
            AuthRoleGrantPermissionRequest request,
            Reply<AuthRoleGrantPermissionResponse> reply) {
        change(context, Operations.ROLE_GRANT_PERMISSION, request, reply);
    }

    @Override
    public void roleRevokePermission(
            RequestContext context,
            AuthRoleRevokePermissionRequest request,
            Reply<AuthRoleRevokePermissionResponse> reply) {
        change(context, Operations.ROLE_REVOKE_PERMISSION, request, reply);
    }

    private <Q extends MessageLite, A> void change(
            RequestContext context, Operation<Q, A> operation, Q request, Reply<A> reply) {
        calls.admit(context, request, reply, caller -> proposals.propose(context, caller, operation, request, reply));
    }

    /** Answers from a state that has everything which was acknowledged before. */
    private <A> void ask(
            RequestContext context,
            MessageLite request,
            Reply<A> reply,
            Consumer<Rights> rule,
            Function<AuthView, A> answer) {
        calls.admit(
                context,
                request,
                reply,
                caller -> gate.enterUnlessReadOnly(() -> tell(caller, reply, rule, answer), reply::fail));
    }

    private <A> void tell(Caller caller, Reply<A> reply, Consumer<Rights> rule, Function<AuthView, A> answer) {
        // Judged by the users that it tells of, whichever ones a signed token was of (R216).
        AuthView view = store.published();
        A told;
        try {
            rule.accept(view.rightsOf(caller));
            told = answer.apply(view);
        } catch (KvorumException refusal) {
            reply.fail(refusal);
            return;
        }
        reply.complete(told);
    }

    private ResponseHeader header() {
        return header.get().toMessage();
    }
}

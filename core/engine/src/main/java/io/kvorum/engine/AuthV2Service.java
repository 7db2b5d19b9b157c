package io.kvorum.engine;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.AuthView;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.api.v2pb.RoleRequest;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.engine.auth.Passwords;
import io.kvorum.engine.call.MemberCondition;
import io.kvorum.engine.v2.auth.Authorization;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Operations;
import io.kvorum.state.v2.auth.AuthState;
import java.util.Optional;

/** Users and roles of the v2 API. */
record AuthV2Service(MemberCondition member, Proposals proposals, Passwords passwords, Authorization authorization)
        implements AuthV2 {
    @Override
    public AuthView view() {
        return authorization.view();
    }

    @Override
    public void mayUse(RequestContext context, Optional<Login> login, KeyUse use, Reply<Boolean> reply) {
        authorization.mayUse(context, login, use, reply);
    }

    @Override
    public void mayManage(RequestContext context, Optional<Login> login, Reply<Boolean> reply) {
        authorization.mayManage(context, login, reply);
    }

    /** For root alone while users are switched on, whoever has judged the caller before (V204). */
    @Override
    public void change(RequestContext context, AuthChangeRequest request, Reply<AuthAnswer> reply) {
        Reply<Boolean> judged = Reply.of(
                allowed -> {
                    if (allowed) {
                        changePermitted(context, request, reply);
                    } else {
                        reply.complete(new AuthAnswer.Refusal(AuthAnswer.Reason.FORBIDDEN, "Insufficient credentials"));
                    }
                },
                reply::fail);
        authorization.mayManage(context, Authorization.loginOf(context), judged);
    }

    private void changePermitted(RequestContext context, AuthChangeRequest request, Reply<AuthAnswer> reply) {
        if (!member.servesV2(reply)) {
            return;
        }
        if (request.getEnable() && authorization.isClosed()) {
            // Enabling would create a missing role "guest" with access to all keys. An existing role refuses this.
            AuthChangeRequest emptyGuest = AuthChangeRequest.newBuilder()
                    .setPutRole(RoleRequest.newBuilder().setRole(AuthState.GUEST))
                    .build();
            Reply<AuthAnswer> enable = Reply.of(
                    ignored -> context.homeExecutor()
                            .execute(() -> proposals.propose(
                                    context, Caller.INTERNAL, Operations.V2_AUTH_CHANGE, request, reply)),
                    reply::fail);
            proposals.propose(context, Caller.INTERNAL, Operations.V2_AUTH_CHANGE, emptyGuest, enable);
            return;
        }
        String password = request.getPutUser().getPassword();
        if (password.isEmpty()) {
            proposals.propose(context, Caller.INTERNAL, Operations.V2_AUTH_CHANGE, request, reply);
            return;
        }
        passwords.hash(
                context,
                password,
                Reply.of(
                        hash -> {
                            AuthChangeRequest.Builder hashed = request.toBuilder();
                            hashed.getPutUserBuilder().setPassword(hash);
                            proposals.propose(
                                    context, Caller.INTERNAL, Operations.V2_AUTH_CHANGE, hashed.build(), reply);
                        },
                        reply::fail));
    }
}

package io.kvorum.server.interception;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.v2.AuthAnswer;
import io.kvorum.api.v2.AuthV2;
import io.kvorum.api.v2.AuthView;
import io.kvorum.api.v2pb.AuthChangeRequest;
import java.util.Optional;

/** Intercepts the users and roles of the v2 API, which has no rows in the RPC table. */
record InterceptedAuthV2(AuthV2 auth, InterceptorChain chain) implements AuthV2 {
    @Override
    public AuthView view() {
        return auth.view();
    }

    @Override
    public void mayUse(RequestContext context, Optional<Login> login, KeyUse use, Reply<Boolean> reply) {
        chain.unary("v2.Auth/MayUse", context, use, reply, observed -> auth.mayUse(context, login, use, observed));
    }

    @Override
    public void mayManage(RequestContext context, Optional<Login> login, Reply<Boolean> reply) {
        chain.unary("v2.Auth/MayManage", context, null, reply, observed -> auth.mayManage(context, login, observed));
    }

    @Override
    public void change(RequestContext context, AuthChangeRequest request, Reply<AuthAnswer> reply) {
        chain.unary("v2.Auth/Change", context, request, reply, observed -> auth.change(context, request, observed));
    }
}

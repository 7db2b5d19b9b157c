package io.kvorum.e2e.server.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.rpc.Services;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.Await;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** An in-memory member with services. With users, it has {@code root} and {@code ann}, whose role {@code writer} covers the key {@code k}. */
record TrialMember(Kvorum member) implements AutoCloseable {
    static final RequestContext ANONYMOUS = RequestContext.background(Runnable::run);

    /** @param settings names and values in turn */
    static TrialMember start(List<TrialService.Plugin> plugins, String... settings) {
        Kvorum.Builder builder = Kvorum.embedded().inMemory().port(0).setting("bcrypt-cost", "4");
        plugins.forEach(builder::plugin);
        builder.setting(
                "services",
                String.join(",", plugins.stream().map(TrialService.Plugin::name).toList()));
        for (int i = 0; i < settings.length; i += 2) {
            builder.setting(settings[i], settings[i + 1]);
        }
        return new TrialMember(builder.start());
    }

    TrialMember withUsers() {
        for (String user : List.of("root", "ann")) {
            call(
                    ANONYMOUS,
                    AuthUserAddRequest.newBuilder()
                            .setName(user)
                            .setPassword("secret")
                            .build());
        }
        Permission.Builder permission =
                Permission.newBuilder().setPermType(Permission.Type.READWRITE).setKey(ByteString.copyFromUtf8("k"));
        call(ANONYMOUS, AuthRoleAddRequest.newBuilder().setName("writer").build());
        call(
                ANONYMOUS,
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("writer")
                        .setPerm(permission)
                        .build());
        call(ANONYMOUS, grant("root", "root"));
        call(ANONYMOUS, grant("ann", "writer"));
        call(ANONYMOUS, AuthEnableRequest.getDefaultInstance());
        return this;
    }

    static AuthUserGrantRoleRequest grant(String user, String role) {
        return AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(role).build();
    }

    Services services() {
        return member.services();
    }

    RequestContext as(String user) {
        AuthenticateResponse login = (AuthenticateResponse) call(
                ANONYMOUS,
                AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword("secret")
                        .build());
        return RequestContext.background(RequestContext.NO_DEADLINE, Optional.of(login.getToken()), Runnable::run);
    }

    /** Returns the response or the error. */
    static <A> Object outcome(Consumer<Reply<A>> call) {
        CompletableFuture<Object> outcome = new CompletableFuture<>();
        call.accept(Reply.of(outcome::complete, outcome::complete));
        return Await.result(outcome);
    }

    static boolean isInvalidToken(Object outcome) {
        return outcome instanceof KvorumException error && error.is(ErrorCode.INVALID_AUTH_TOKEN);
    }

    Object call(RequestContext context, Message request) {
        Object outcome = outcome(reply -> services().call(context, request, reply));
        if (outcome instanceof KvorumException error) {
            throw error;
        }
        return outcome;
    }

    /** Logs in again if a short-lived token has expired before the call. */
    void callAsRoot(Message request) {
        Await.until(
                () -> {
                    try {
                        call(as("root"), request);
                        return true;
                    } catch (KvorumException error) {
                        if (isInvalidToken(error)) {
                            return false;
                        }
                        throw error;
                    }
                },
                60,
                "a call with a valid token");
    }

    @Override
    public void close() {
        member.close();
    }
}

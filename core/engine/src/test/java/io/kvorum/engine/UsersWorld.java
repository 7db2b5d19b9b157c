package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;

import io.kvorum.api.Auth;
import io.kvorum.api.RequestContext;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import java.util.Optional;

/** Members with users: root, and whoever a test adds; a password is the name. */
final class UsersWorld {
    final EngineWorld engines;

    UsersWorld(int members) {
        this(EngineWorld.of(members));
    }

    UsersWorld(EngineWorld engines) {
        this.engines = engines;
        addUser("root");
        grantRole("root", "root");
    }

    Auth auth() {
        return engines.node(1).service(Auth.class);
    }

    void enable() {
        engines.call(auth()::authEnable, AuthEnableRequest.getDefaultInstance());
    }

    void addUser(String name) {
        AuthUserAddRequest add =
                AuthUserAddRequest.newBuilder().setName(name).setPassword(name).build();
        engines.call(auth()::userAdd, add);
    }

    void addRole(String name) {
        engines.call(
                auth()::roleAdd, AuthRoleAddRequest.newBuilder().setName(name).build());
    }

    void grantRole(String user, String role) {
        AuthUserGrantRoleRequest grant = AuthUserGrantRoleRequest.newBuilder()
                .setUser(user)
                .setRole(role)
                .build();
        engines.call(auth()::userGrantRole, grant);
    }

    void permit(String role, Permission.Type type, String key, String rangeEnd) {
        engines.call(auth()::roleGrantPermission, permission(role, type, key, rangeEnd));
    }

    static AuthRoleGrantPermissionRequest permission(String role, Permission.Type type, String key, String rangeEnd) {
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName(role)
                .setPerm(Permission.newBuilder()
                        .setPermType(type)
                        .setKey(bytes(key))
                        .setRangeEnd(bytes(rangeEnd)))
                .build();
    }

    /** A call with the token that this user gets now. */
    RequestContext as(String user) {
        AuthenticateRequest login =
                AuthenticateRequest.newBuilder().setName(user).setPassword(user).build();
        return withToken(engines.call(auth()::authenticate, login).getToken());
    }

    static RequestContext withToken(String token) {
        return RequestContext.background(RequestContext.NO_DEADLINE, Optional.of(token), Runnable::run);
    }
}

package io.kvorum.benchmarks.load;

import io.grpc.ClientInterceptor;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;

/** Switches users on and makes one who may read and write all keys, by a role as other users have it. */
public final class LoadUser {
    public static final String NAME = "load";
    public static final String PASSWORD = "load";
    public static final String ROOT = "root";

    private LoadUser() {}

    /** Enables authentication on a server without users. The result makes calls those of the new user. */
    public static ClientInterceptor switchOn(ClientAddress address) {
        return address.call(30, LoadUser::enable);
    }

    private static ClientInterceptor enable(BlockingClient client) {
        addWithRole(client, ROOT);
        client.call(
                "Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName(NAME).build());
        client.call(
                "Auth/RoleGrantPermission",
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(NAME)
                        .setPerm(Permission.newBuilder()
                                .setPermType(Permission.Type.READWRITE)
                                .setKey(BlockingClient.ALL_KEYS)
                                .setRangeEnd(BlockingClient.ALL_KEYS))
                        .build());
        addWithRole(client, NAME);
        client.call("Auth/AuthEnable", AuthEnableRequest.getDefaultInstance());
        return client.logIn(NAME, PASSWORD);
    }

    /** The role has the name of the user. */
    private static void addWithRole(BlockingClient client, String user) {
        client.call(
                "Auth/UserAdd",
                AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setPassword(PASSWORD)
                        .setOptions(UserAddOptions.getDefaultInstance())
                        .build());
        client.call(
                "Auth/UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(user)
                        .build());
    }
}

package io.kvorum.benchmarks.interfaces;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserListRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberAddResponse;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberPromoteRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.MemberUpdateRequest;
import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.StatusRequest;
import java.io.IOException;
import java.net.ServerSocket;

/** The RPCs that an operator makes. */
final class AdminCalls {
    private static final String NAME = "temporary";

    private AdminCalls() {}

    /** Each compaction has as much history to remove as a tenth of the store. */
    static void upkeep(Store store, Caller caller) throws IOException, InterruptedException {
        store.fill(Data.STORED, caller.timer().pick(100, 10_000), 0);
        caller.call(
                "Compact",
                CompactionRequest.newBuilder().setRevision(store.revision()).setPhysical(true));
        caller.call("Defragment", DefragmentRequest.newBuilder());
        caller.call("Hash", HashRequest.newBuilder());
        caller.call("HashKV", HashKVRequest.newBuilder());
        caller.call("Snapshot", SnapshotRequest.newBuilder());
    }

    static void status(Store store, Caller caller) throws IOException {
        caller.call("Status", StatusRequest.newBuilder());
        caller.call("Alarm", AlarmRequest.newBuilder());
        caller.call("MemberList", MemberListRequest.newBuilder());
        caller.call("AuthStatus", AuthStatusRequest.newBuilder());
        caller.call("Downgrade", DowngradeRequest.newBuilder().setVersion("3.6"));
    }

    static void roles(Store store, Caller caller) throws IOException {
        ByteString key = Data.bytes(NAME);
        String user = "standing-0";
        caller.call("RoleAdd", AuthRoleAddRequest.newBuilder().setName(NAME));
        caller.call(
                "RoleGrantPermission",
                AuthRoleGrantPermissionRequest.newBuilder()
                        .setName(NAME)
                        .setPerm(Permission.newBuilder().setKey(key)));
        caller.call(
                "UserGrantRole",
                AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(NAME));
        caller.call("RoleGet", AuthRoleGetRequest.newBuilder().setRole(NAME));
        caller.call("RoleList", AuthRoleListRequest.newBuilder());
        caller.call("UserGet", AuthUserGetRequest.newBuilder().setName(user));
        caller.call("UserList", AuthUserListRequest.newBuilder());
        caller.call(
                "UserRevokeRole",
                AuthUserRevokeRoleRequest.newBuilder().setName(user).setRole(NAME));
        caller.call(
                "RoleRevokePermission",
                AuthRoleRevokePermissionRequest.newBuilder().setRole(NAME).setKey(key));
        caller.call("RoleDelete", AuthRoleDeleteRequest.newBuilder().setRole(NAME));
    }

    /** Enables authentication for the login, unless it is enabled already. */
    static void passwords(Store store, Caller caller) throws IOException {
        caller.call("UserAdd", AuthUserAddRequest.newBuilder().setName(NAME).setPassword("first"));
        caller.call(
                "UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder().setName(NAME).setPassword("second"));
        caller.call("UserDelete", AuthUserDeleteRequest.newBuilder().setName(NAME));
        boolean anonymous = caller.token().isEmpty();
        if (anonymous) {
            caller.call("AuthEnable", AuthEnableRequest.newBuilder());
        }
        String token = caller.withToken("")
                .call("Authenticate", Store.login(Store.ROOT), AuthenticateResponse.newBuilder())
                .getToken();
        if (anonymous) {
            caller.withToken(token).call("AuthDisable", AuthDisableRequest.newBuilder());
        }
    }

    /** The learner is never started. */
    static void learners(Store store, Caller caller) throws IOException {
        try (ServerSocket port = store.reservePeerPort()) {
            String url = Joiner.url(port);
            long id = caller.call(
                            "MemberAdd",
                            MemberAddRequest.newBuilder().addPeerURLs(url).setIsLearner(true),
                            MemberAddResponse.newBuilder())
                    .getMember()
                    .getID();
            caller.call(
                    "MemberUpdate", MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(url));
            caller.call("MemberRemove", MemberRemoveRequest.newBuilder().setID(id));
        }
    }

    static void voters(Store store, Caller caller) throws Exception {
        try (Joiner joiner = new Joiner(store)) {
            joiner.catchUp();
            joiner.promote(() -> caller.call(
                    "MemberPromote", MemberPromoteRequest.newBuilder().setID(joiner.id())));
            caller.call("MoveLeader", MoveLeaderRequest.newBuilder().setTargetID(joiner.id()));
        }
    }
}

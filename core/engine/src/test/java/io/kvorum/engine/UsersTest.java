package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Auth;
import io.kvorum.api.Maintenance;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthStatusResponse;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserListRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.HashRequest;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Users and roles as data: what can be changed, with which errors, and that all members have it alike. */
class UsersTest {
    private final UsersWorld world = new UsersWorld(3);

    @Test
    void r210_usersCountOnlyIfSomebodyIsRoot() {
        EngineWorld bare = EngineWorld.of(1);
        Auth auth = bare.node(1).service(Auth.class);
        refused(() -> bare.call(auth::authEnable, AuthEnableRequest.getDefaultInstance()), ErrorCode.ROOT_USER_MISSING);
        bare.call(auth::userAdd, user("root"));
        refused(() -> bare.call(auth::authEnable, AuthEnableRequest.getDefaultInstance()), ErrorCode.ROOT_ROLE_MISSING);
    }

    @Test
    void r212_r211_theRevisionCountsChangesAndSwitchingOffIsOne() {
        assertThat(status().getAuthRevision()).isEqualTo(3);
        world.grantRole("root", "root");
        world.enable();
        assertThat(status().getAuthRevision()).isEqualTo(3);
        assertThat(status().getEnabled()).isTrue();

        var root = world.as("root");
        world.engines.call(world.auth()::authDisable, AuthDisableRequest.getDefaultInstance(), root);
        world.engines.call(world.auth()::authDisable, AuthDisableRequest.getDefaultInstance());
        assertThat(status().getAuthRevision()).isEqualTo(4);
        assertThat(status().getEnabled()).isFalse();
    }

    @Test
    void r213_withoutUsersNobodyLogsIn() {
        refused(() -> world.as("root"), ErrorCode.AUTH_NOT_ENABLED);
    }

    @Test
    void r214_aWrongNameAndAWrongPasswordLookAlike() {
        world.engines.call(
                world.auth()::userAdd,
                user("certified").toBuilder()
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build());
        world.enable();
        refused(() -> world.as("nobody"), ErrorCode.AUTH_FAILED);
        AuthenticateRequest wrong = AuthenticateRequest.newBuilder()
                .setName("root")
                .setPassword("toor")
                .build();
        refused(() -> world.engines.call(world.auth()::authenticate, wrong), ErrorCode.AUTH_FAILED);
        refused(() -> world.as("certified"), ErrorCode.PASSWORD_FOR_NO_PASSWORD_USER);
    }

    /** Unlike a new user, whose empty password is one. */
    @Test
    void r230_whoseNewPasswordIsEmptyDoesNotLogIn() {
        world.addUser("y");
        world.engines.call(
                world.auth()::userAdd,
                AuthUserAddRequest.newBuilder().setName("open").build());
        world.engines.call(
                world.auth()::userChangePassword,
                AuthUserChangePasswordRequest.newBuilder().setName("y").build());
        world.enable();
        for (String password : List.of("", "y")) {
            refused(() -> login("y", password), ErrorCode.AUTH_FAILED);
        }
        assertThat(login("open", "").getToken()).isNotEmpty();
    }

    private AuthenticateResponse login(String name, String password) {
        return world.engines.call(
                world.auth()::authenticate,
                AuthenticateRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .build());
    }

    @Test
    void r230_r231_r218_usersComeAndGoWithTheirTokens() {
        refused(() -> world.addUser(""), ErrorCode.USER_EMPTY);
        refused(() -> world.addUser("root"), ErrorCode.USER_EXISTS);
        assertThatThrownBy(() -> world.addUser("x".repeat(73))).hasMessage("bcrypt: password length exceeds 72 bytes");
        world.addUser("x".repeat(72));
        world.addUser("y");
        world.enable();
        var root = world.as("root");
        var first = world.as("x".repeat(72));
        var second = world.as("y");
        AuthUserGetRequest self = AuthUserGetRequest.newBuilder().setName("y").build();
        world.engines.call(world.auth()::userGet, self, second);

        world.engines.call(
                world.auth()::userDelete,
                AuthUserDeleteRequest.newBuilder().setName("x".repeat(72)).build(),
                root);
        world.engines.call(
                world.auth()::userChangePassword,
                AuthUserChangePasswordRequest.newBuilder()
                        .setName("y")
                        .setPassword("z")
                        .build(),
                root);
        refused(() -> world.engines.call(world.auth()::userGet, self, first), ErrorCode.INVALID_AUTH_TOKEN);
        refused(() -> world.engines.call(world.auth()::userGet, self, second), ErrorCode.INVALID_AUTH_TOKEN);
        refused(() -> world.as("y"), ErrorCode.AUTH_FAILED);
        refused(
                () -> world.engines.call(
                        world.auth()::userDelete,
                        AuthUserDeleteRequest.newBuilder().setName("root").build(),
                        root),
                ErrorCode.INVALID_AUTH_MANAGEMENT);
        refused(
                () -> world.engines.call(
                        world.auth()::userDelete,
                        AuthUserDeleteRequest.newBuilder().setName("y2").build(),
                        root),
                ErrorCode.USER_NOT_FOUND);
    }

    /** Only a caller within the process can give such a name: the log has another one. */
    @Test
    void aNameThatHasNoWireFormMeansTheSameToAllMembers() {
        world.addUser("u");
        world.addRole("half\ud800");
        world.grantRole("u", "half\ud800");
        AuthUserRevokeRoleRequest revoke = AuthUserRevokeRoleRequest.newBuilder()
                .setName("u")
                .setRole("half?")
                .build();
        world.engines.call(world.engines.node(2).service(Auth.class)::userRevokeRole, revoke);
        AuthUserGetRequest get = AuthUserGetRequest.newBuilder().setName("u").build();
        for (long member = 1; member <= 3; member++) {
            Auth auth = world.engines.node(member).service(Auth.class);
            assertThat(world.engines.call(auth::userGet, get).getRolesList())
                    .as("roles at member %s", member)
                    .isEmpty();
        }
    }

    @Test
    void r232_rolesAreGrantedAndTaken() {
        world.addUser("u");
        refused(() -> world.grantRole("u", "r"), ErrorCode.ROLE_NOT_FOUND);
        world.addRole("r");
        refused(() -> world.grantRole("v", "r"), ErrorCode.USER_NOT_FOUND);
        world.grantRole("u", "r");
        world.grantRole("u", "root");
        assertThat(world.engines
                        .call(
                                world.auth()::userGet,
                                AuthUserGetRequest.newBuilder().setName("u").build())
                        .getRolesList())
                .containsExactly("r", "root");
        revoke("u", "r");
        refused(() -> revoke("u", "r"), ErrorCode.ROLE_NOT_GRANTED);
        world.enable();
        refused(
                () -> world.engines.call(world.auth()::userRevokeRole, revocation("root", "root"), world.as("root")),
                ErrorCode.INVALID_AUTH_MANAGEMENT);
    }

    @Test
    void r233_r237_rolesAreListedInOrderAndGoFromTheirUsers() {
        refused(() -> world.addRole(""), ErrorCode.ROLE_EMPTY);
        for (String name : new String[] {"b", "a", "root"}) {
            world.addRole(name);
        }
        refused(() -> world.addRole("a"), ErrorCode.ROLE_EXISTS);
        assertThat(world.engines
                        .call(world.auth()::roleList, AuthRoleListRequest.getDefaultInstance())
                        .getRolesList())
                .containsExactly("a", "b", "root");
        assertThat(role("root"))
                .containsExactly(Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setRangeEnd(bytes("\0"))
                        .build());
        world.addUser("u");
        world.grantRole("u", "a");
        AuthRoleDeleteRequest delete =
                AuthRoleDeleteRequest.newBuilder().setRole("a").build();
        world.engines.call(world.auth()::roleDelete, delete);
        refused(() -> world.engines.call(world.auth()::roleDelete, delete), ErrorCode.ROLE_NOT_FOUND);
        assertThat(world.engines
                        .call(
                                world.auth()::userGet,
                                AuthUserGetRequest.newBuilder().setName("u").build())
                        .getRolesList())
                .isEmpty();
    }

    @Test
    void r234_r235_permissionsAreReplacedByTheSameIntervalAndSorted() {
        world.addRole("r");
        world.permit("r", Permission.Type.READ, "m", "n");
        world.permit("r", Permission.Type.READ, "a", "");
        world.permit("r", Permission.Type.READWRITE, "m", "n");
        assertThat(role("r"))
                .containsExactly(
                        UsersWorld.permission("r", Permission.Type.READ, "a", "")
                                .getPerm(),
                        UsersWorld.permission("r", Permission.Type.READWRITE, "m", "n")
                                .getPerm());
        refused(() -> world.permit("r", Permission.Type.READ, "", "n"), ErrorCode.INVALID_AUTH_MANAGEMENT);
        refused(() -> world.permit("r", Permission.Type.READ, "n", "m"), ErrorCode.INVALID_AUTH_MANAGEMENT);
        refused(() -> world.permit("s", Permission.Type.READ, "m", "n"), ErrorCode.ROLE_NOT_FOUND);
        refused(
                () -> world.engines.call(
                        world.auth()::roleGrantPermission,
                        AuthRoleGrantPermissionRequest.newBuilder().setName("r").build()),
                ErrorCode.PERMISSION_NOT_GIVEN);

        AuthRoleRevokePermissionRequest.Builder revocation =
                AuthRoleRevokePermissionRequest.newBuilder().setRole("r").setKey(bytes("m"));
        refused(
                () -> world.engines.call(world.auth()::roleRevokePermission, revocation.build()),
                ErrorCode.PERMISSION_NOT_GRANTED);
        world.engines.call(
                world.auth()::roleRevokePermission,
                revocation.setRangeEnd(bytes("n")).build());
        assertThat(role("r")).hasSize(1);
    }

    @Test
    void r237_allMembersHaveThemAlikeAfterARestartAndASnapshot() {
        world.engines.node(3).consensus().receiving = false;
        // A name may be longer than a key of the storage.
        world.engines.call(
                world.auth()::userAdd,
                AuthUserAddRequest.newBuilder().setName("x".repeat(1_000)).build());
        world.addRole("r");
        world.permit("r", Permission.Type.READ, "a", "b");
        world.enable();
        SnapshotTransfer.run(world.engines, 1, 3);
        world.engines.node(3).consensus().receiving = true;
        world.engines.restart(2);
        world.engines.run(Duration.ofSeconds(10));

        var root = world.as("root");
        int expected = hash(1, root);
        assertThat(hash(2, root)).isEqualTo(expected);
        assertThat(hash(3, root)).isEqualTo(expected);
        for (long member : new long[] {2, 3}) {
            assertThat(world.engines
                            .call(
                                    world.engines.node(member).service(Auth.class)::userList,
                                    AuthUserListRequest.getDefaultInstance(),
                                    root)
                            .getUsersCount())
                    .isEqualTo(2);
        }
    }

    private int hash(long member, io.kvorum.api.RequestContext root) {
        return world.engines
                .call(
                        world.engines.node(member).service(Maintenance.class)::hash,
                        HashRequest.getDefaultInstance(),
                        root)
                .getHash();
    }

    private AuthStatusResponse status() {
        return world.engines.call(world.auth()::authStatus, AuthStatusRequest.getDefaultInstance());
    }

    private java.util.List<Permission> role(String name) {
        return world.engines
                .call(
                        world.auth()::roleGet,
                        AuthRoleGetRequest.newBuilder().setRole(name).build())
                .getPermList();
    }

    private void revoke(String user, String role) {
        world.engines.call(world.auth()::userRevokeRole, revocation(user, role));
    }

    private static AuthUserRevokeRoleRequest revocation(String user, String role) {
        return AuthUserRevokeRoleRequest.newBuilder()
                .setName(user)
                .setRole(role)
                .build();
    }

    private static AuthUserAddRequest user(String name) {
        return AuthUserAddRequest.newBuilder().setName(name).setPassword(name).build();
    }

    static void refused(ThrowingCallable call, ErrorCode code) {
        assertThatThrownBy(call).hasMessage(code.text());
    }
}

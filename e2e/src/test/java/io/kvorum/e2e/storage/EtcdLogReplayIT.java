package io.kvorum.e2e.storage;

import static io.kvorum.e2e.fixtures.Requests.op;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.authpb.UserAddOptions;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.AuthDisableRequest;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthRoleAddRequest;
import io.kvorum.api.etcdserverpb.AuthRoleDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGetRequest;
import io.kvorum.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.kvorum.api.etcdserverpb.AuthRoleListRequest;
import io.kvorum.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.AuthUserDeleteRequest;
import io.kvorum.api.etcdserverpb.AuthUserGetRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserListRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseStatus;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.server.offline.MemberFiles;
import io.kvorum.server.offline.Place;
import io.kvorum.utl.migrate.Migration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every kind of request that changes state is sent to a real etcd, whose database is then replaced by a copy from before. After the
 * migration has replayed the log, clients must see what etcd showed.
 */
final class EtcdLogReplayIT {
    private static final String ROOT_PASSWORD = "changed";
    private static final String LONGEST_PASSWORD = "x".repeat(72);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @EnumSource(names = "ETCD_3_7")
    void requestsThatAreOnlyInTheLogHaveTheEffectTheyHadInEtcd(EtcdRelease release) throws IOException {
        Path database = directory.resolve("data/member/snap/db");
        Path before = directory.resolve("before.db");
        try (RealEtcd etcd = RealEtcd.start(release.program(), directory, "--bcrypt-cost=4");
                EtcdClient client = EtcdClient.of(etcd.endpoint())) {
            client.put("first", "1");
            // A physical compaction commits the database
            client.kv()
                    .compact(CompactionRequest.newBuilder()
                            .setRevision(2)
                            .setPhysical(true)
                            .build());
        }
        Files.copy(database, before);
        Map<String, Object> expected;
        try (RealEtcd etcd = RealEtcd.start(release.program(), directory, "--bcrypt-cost=4");
                EtcdClient client = EtcdClient.of(etcd.endpoint())) {
            changeKeysAndLeases(client);
            changeMembers(client);
            changeUsersAndRoles(client);
            writeWithAuthentication(client, etcd.endpoint());
            expected = state(etcd.endpoint());
        }
        Files.copy(before, database, StandardCopyOption.REPLACE_EXISTING);

        Path migrated = Files.createDirectories(directory.resolve("kvorum"));
        Migration.Result result = new Migration(
                        MemberFiles.ofServer(),
                        new Place(directory.resolve("data"), null, Duration.ofSeconds(10)),
                        false,
                        OptionalLong.of(0))
                .fromEtcd(List.of("--data-dir=" + migrated.resolve("default.etcd")), false);

        assertThat(result.fromLog()).isGreaterThan(40);
        assertThat(result.warnings()).singleElement().asString().contains("replayed requests were denied");
        try (ServerProcess server = ServerProcess.in(migrated).start()) {
            assertThat(state(server.endpoint())).containsAllEntriesOf(expected).hasSameSizeAs(expected);
        }
    }

    @Tag("deep")
    @ParameterizedTest
    @EnumSource(names = "DEBIAN")
    void theLogOfTheOldestReleaseIsReplayedToo(EtcdRelease release) throws IOException {
        requestsThatAreOnlyInTheLogHaveTheEffectTheyHadInEtcd(release);
    }

    private static void changeKeysAndLeases(EtcdClient client) {
        for (long id = 1; id <= 2; id++) {
            client.lease()
                    .leaseGrant(LeaseGrantRequest.newBuilder()
                            .setID(id)
                            .setTTL(3_600)
                            .build());
            client.kv().put(Requests.put("leased" + id, "x").setLease(id).build());
        }
        client.lease().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(7_200).build());
        client.lease().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(2).build());
        client.kv().put(Requests.put("leased1", "y").setIgnoreLease(true).build());
        client.kv().put(Requests.put("first", "").setIgnoreValue(true).build());
        assertRejected(
                () -> client.kv().put(Requests.put("orphan", "x").setLease(2).build()));
        client.kv()
                .txn(Requests.txn(op(Requests.put("a", "1")), op(Requests.txn(op(Requests.put("b", "2")))))
                        .addCompare(Requests.missing("a"))
                        .build());
        client.kv()
                .txn(Requests.txn(op(Requests.put("a", "never")))
                        .addCompare(Requests.missing("a"))
                        .addFailure(op(Requests.put("c", "3")))
                        .build());
        client.kv().deleteRange(Requests.delete("b", "c").build());
        client.kv().compact(CompactionRequest.newBuilder().setRevision(6).build());
        alarm(client, AlarmAction.ACTIVATE);
        assertRejected(() -> client.put("no-space", "x"));
        alarm(client, AlarmAction.DEACTIVATE);
    }

    private static void alarm(EtcdClient client, AlarmAction action) {
        long self =
                client.kv().range(Requests.range("a", "").build()).getHeader().getMemberId();
        client.maintenance()
                .alarm(AlarmRequest.newBuilder()
                        .setAction(action)
                        .setMemberID(self)
                        .setAlarm(AlarmType.NOSPACE)
                        .build());
    }

    /** A change that etcd rejects when it applies it stays in the log, and must not count as a second member. */
    private static void changeMembers(EtcdClient client) {
        MemberAddRequest.Builder learner = MemberAddRequest.newBuilder().setIsLearner(true);
        long added = client.cluster()
                .memberAdd(learner.clone()
                        .addPeerURLs("http://127.0.0.1:" + ServerProcess.freePort())
                        .build())
                .getMember()
                .getID();
        // etcd can respond before its Raft node counts the change as applied, and until then drops the next change.
        // A linearizable read completes only after that point.
        client.get("first");
        client.cluster()
                .memberRemove(MemberRemoveRequest.newBuilder().setID(added).build());
        client.get("first");
        String taken = client.cluster()
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembers(0)
                .getPeerURLs(0);
        assertRejected(
                () -> client.cluster().memberAdd(learner.addPeerURLs(taken).build()));
    }

    private static void changeUsersAndRoles(EtcdClient client) {
        for (String user : List.of("root", "writer", "emptied", "deleted")) {
            addUser(client, user, "first");
        }
        addUser(client, "long", LONGEST_PASSWORD);
        addUser(client, "empty", "");
        client.auth()
                .userAdd(AuthUserAddRequest.newBuilder()
                        .setName("certificate")
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build());
        changePassword(client, "root", ROOT_PASSWORD);
        changePassword(client, "emptied", "");
        changePassword(client, "certificate", "first");
        client.auth()
                .userDelete(
                        AuthUserDeleteRequest.newBuilder().setName("deleted").build());
        for (String role : List.of("root", "app", "revoked", "deleted")) {
            client.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName(role).build());
            client.auth()
                    .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                            .setUser(role.equals("root") ? "root" : "writer")
                            .setRole(role)
                            .build());
        }
        client.auth()
                .userRevokeRole(AuthUserRevokeRoleRequest.newBuilder()
                        .setName("writer")
                        .setRole("revoked")
                        .build());
        client.auth()
                .roleDelete(
                        AuthRoleDeleteRequest.newBuilder().setRole("deleted").build());
        grant(client, "allowed", Permission.Type.READ);
        grant(client, "allowed", Permission.Type.READWRITE);
        grant(client, "denied", Permission.Type.READWRITE);
        client.auth()
                .roleRevokePermission(AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole("app")
                        .setKey(ByteString.copyFromUtf8("denied"))
                        .build());
    }

    private static void addUser(EtcdClient client, String name, String password) {
        client.auth()
                .userAdd(AuthUserAddRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .build());
    }

    private static void changePassword(EtcdClient client, String name, String password) {
        client.auth()
                .userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                        .setName(name)
                        .setPassword(password)
                        .build());
    }

    private static void grant(EtcdClient client, String key, Permission.Type type) {
        client.auth()
                .roleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("app")
                        .setPerm(Permission.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setPermType(type))
                        .build());
    }

    /** These requests carry etcd's auth revision, so they fail on replay if the revisions of the two products drift apart. */
    private static void writeWithAuthentication(EtcdClient anonymous, String endpoint) {
        anonymous.auth().authEnable(AuthEnableRequest.getDefaultInstance());
        try (EtcdClient root = login(endpoint, "root", ROOT_PASSWORD)) {
            root.auth().authDisable(AuthDisableRequest.getDefaultInstance());
        }
        anonymous.auth().authEnable(AuthEnableRequest.getDefaultInstance());
        try (EtcdClient root = login(endpoint, "root", ROOT_PASSWORD);
                EtcdClient writer = login(endpoint, "writer", "first")) {
            writer.put("allowed", "by writer");
            assertRejected(() -> writer.put("denied", "by writer"));
            assertRejected(() -> addUser(writer, "intruder", "first"));
            assertRejected(() -> anonymous.put("denied", "by anonymous"));
            root.put("last", "by root");
            alarm(root, AlarmAction.ACTIVATE);
        }
    }

    private static void assertRejected(Runnable request) {
        assertThatThrownBy(request::run).isInstanceOf(EtcdException.class);
    }

    private static EtcdClient login(String endpoint, String user, String password) {
        return EtcdClient.to(List.of(endpoint)).user(user, password).build();
    }

    private static Map<String, Object> state(String endpoint) {
        Map<String, Object> state = new TreeMap<>();
        try (EtcdClient root = login(endpoint, "root", ROOT_PASSWORD);
                EtcdClient anonymous = EtcdClient.of(endpoint)) {
            RangeResponse keys = root.kv().range(Requests.range("a", "z").build());
            state.put("keys", keys.getKvsList());
            state.put("header", keys.getHeader().toBuilder().clearRaftTerm().build());
            for (long revision = 5; revision <= 6; revision++) {
                long at = revision;
                state.put(
                        "readable at " + revision,
                        succeeds(() -> root.kv()
                                .range(Requests.range("a", "z").setRevision(at).build())));
            }
            state.put("anonymous reads", succeeds(() -> anonymous.get("a")));
            state.put(
                    "alarms",
                    root.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList());
            addLeases(root, state);
            addUsersAndRoles(root, anonymous, state);
        }
        return state;
    }

    private static void addLeases(EtcdClient root, Map<String, Object> state) {
        for (LeaseStatus lease : root.lease()
                .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                .getLeasesList()) {
            state.put(
                    "lease " + lease.getID(),
                    root
                            .lease()
                            .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                    .setID(lease.getID())
                                    .setKeys(true)
                                    .build())
                            .toBuilder()
                            .clearHeader()
                            .clearTTL()
                            .build());
        }
    }

    private static void addUsersAndRoles(EtcdClient root, EtcdClient anonymous, Map<String, Object> state) {
        for (String user :
                root.auth().userList(AuthUserListRequest.getDefaultInstance()).getUsersList()) {
            state.put(
                    "roles of " + user,
                    List.copyOf(root.auth()
                            .userGet(AuthUserGetRequest.newBuilder()
                                    .setName(user)
                                    .build())
                            .getRolesList()));
            for (String password : List.of("", "first", LONGEST_PASSWORD)) {
                state.put(
                        "login of " + user + " with '" + password + "'",
                        succeeds(() -> anonymous
                                .auth()
                                .authenticate(AuthenticateRequest.newBuilder()
                                        .setName(user)
                                        .setPassword(password)
                                        .build())));
            }
        }
        for (String role : List.of("app", "revoked")) {
            state.put(
                    "permissions of " + role,
                    root.auth()
                            .roleGet(AuthRoleGetRequest.newBuilder()
                                    .setRole(role)
                                    .build())
                            .getPermList());
        }
        state.put(
                "roles",
                List.copyOf(root.auth()
                        .roleList(AuthRoleListRequest.getDefaultInstance())
                        .getRolesList()));
    }

    private static boolean succeeds(Runnable request) {
        try {
            request.run();
            return true;
        } catch (EtcdException rejected) {
            return false;
        }
    }
}

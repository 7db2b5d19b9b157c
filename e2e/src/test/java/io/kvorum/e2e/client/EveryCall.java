package io.kvorum.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AlarmRequest;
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
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.MemberListRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RangeStreamResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.SnapshotResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3electionpb.CampaignResponse;
import io.kvorum.api.v3electionpb.LeaderRequest;
import io.kvorum.api.v3electionpb.LeaderResponse;
import io.kvorum.api.v3electionpb.ProclaimRequest;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.UnlockRequest;
import io.kvorum.client.AnswerStream;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.RangePages;
import io.kvorum.client.Watcher;
import io.kvorum.client.error.CompactedException;
import io.kvorum.client.error.EtcdException;
import io.kvorum.e2e.fixtures.TestClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes each kind of call at one server with an empty store, and looks at what comes back. */
final class EveryCall {
    private static final ByteString ALL = bytes("\0");

    private final String endpoint;
    private final EtcdClient client;

    private EveryCall(String endpoint, EtcdClient client) {
        this.endpoint = endpoint;
        this.client = client;
    }

    static void at(String endpoint) {
        try (EtcdClient client = EtcdClient.of(endpoint).within(Duration.ofSeconds(30))) {
            EveryCall calls = new EveryCall(endpoint, client);
            calls.keys();
            calls.manyRows();
            calls.leases();
            calls.locksAndElections();
            calls.maintenance();
            calls.history();
            calls.users();
        }
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private void keys() {
        try (Watcher watcher =
                client.watch(WatchCreateRequest.newBuilder().setKey(bytes("a")).build())) {
            long revision = client.put("a", "1");
            assertThat(client.get("a")).contains("1");
            assertThat(client.get("b")).isEmpty();
            assertThat(watcher.next().getEvents(0).getKv().getModRevision()).isEqualTo(revision);
        }
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(
                                PutRequest.newBuilder().setKey(bytes("a")).setValue(bytes("2"))))
                .build();
        assertThat(client.kv().txn(txn).getSucceeded()).isTrue();
        DeleteRangeRequest deletion =
                DeleteRangeRequest.newBuilder().setKey(bytes("a")).build();
        assertThat(client.kv().deleteRange(deletion).getDeleted()).isEqualTo(1);
    }

    private void manyRows() {
        String large = "x".repeat(500_000);
        for (int i = 0; i < 10; i++) {
            client.put("row" + i, large);
        }
        RangeRequest all =
                RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).build();
        assertThat(client.kv().range(all).getKvsCount()).isEqualTo(10);

        List<Integer> pages = new ArrayList<>();
        for (RangePages rows = client.pages(all, 4); rows.hasNext(); ) {
            RangeResponse page = rows.next();
            pages.add(page.getKvsCount());
            client.put("row99", "later than the first page");
        }
        assertThat(pages).containsExactly(4, 4, 2);

        // A negative revision also means the current one.
        RangePages latest = client.pages(all.toBuilder().setRevision(-1).build(), 8);
        assertThat(latest.next().getKvsCount()).isEqualTo(8);
        client.put("row99", "changed between the pages");
        assertThat(latest.next().getKvs(2).getValue().toStringUtf8()).isEqualTo("later than the first page");

        try (AnswerStream<RangeStreamResponse> stream = client.kv().rangeStream(all)) {
            int rows = 0;
            for (Optional<RangeStreamResponse> next = stream.next(); next.isPresent(); next = stream.next()) {
                rows += next.get().getRangeResponse().getKvsCount();
            }
            assertThat(rows).isEqualTo(11);
        } catch (EtcdException older) {
            assertThat(older.status()).isEqualTo(StatusCode.UNIMPLEMENTED);
        }
    }

    private void leases() {
        try (KeptLease lease = client.keep(Duration.ofSeconds(30))) {
            assertThat(lease.alive()).isTrue();
            assertThat(client.lease()
                            .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                            .getLeasesList())
                    .anyMatch(other -> other.getID() == lease.id());
            LeaseTimeToLiveRequest question =
                    LeaseTimeToLiveRequest.newBuilder().setID(lease.id()).build();
            assertThat(client.lease().leaseTimeToLive(question).getGrantedTTL()).isEqualTo(30);
            lease.revoke();
            assertThat(client.lease().leaseTimeToLive(question).getTTL()).isEqualTo(-1);
        }
    }

    private void locksAndElections() {
        try (KeptLease lease = client.keep(Duration.ofSeconds(60))) {
            ByteString key = client.lock()
                    .lock(LockRequest.newBuilder()
                            .setName(bytes("lock"))
                            .setLease(lease.id())
                            .build())
                    .getKey();
            client.lock().unlock(UnlockRequest.newBuilder().setKey(key).build());

            CampaignResponse won = client.election()
                    .campaign(CampaignRequest.newBuilder()
                            .setName(bytes("chair"))
                            .setLease(lease.id())
                            .setValue(bytes("me"))
                            .build());
            LeaderRequest question =
                    LeaderRequest.newBuilder().setName(bytes("chair")).build();
            try (AnswerStream<LeaderResponse> leaders = client.election().observe(question)) {
                assertThat(leaders.next().orElseThrow().getKv().getValue()).isEqualTo(bytes("me"));
                client.election()
                        .proclaim(ProclaimRequest.newBuilder()
                                .setLeader(won.getLeader())
                                .setValue(bytes("still me"))
                                .build());
                assertThat(leaders.next().orElseThrow().getKv().getValue()).isEqualTo(bytes("still me"));
            }
            assertThat(client.election().leader(question).getKv().getValue()).isEqualTo(bytes("still me"));
            client.election()
                    .resign(ResignRequest.newBuilder()
                            .setLeader(won.getLeader())
                            .build());
        }
    }

    private void maintenance() {
        EtcdClient one = client.at(endpoint);
        long leader =
                one.maintenance().status(StatusRequest.getDefaultInstance()).getLeader();
        assertThat(client.cluster()
                        .memberList(MemberListRequest.getDefaultInstance())
                        .getMembers(0)
                        .getID())
                .isEqualTo(leader);
        assertThat(one.maintenance().hashKV(HashKVRequest.getDefaultInstance()).getHash())
                .isNotZero();
        assertThat(one.maintenance().hash(HashRequest.getDefaultInstance()).getHash())
                .isNotZero();
        assertThat(one.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsCount())
                .isZero();
        one.maintenance().defragment(DefragmentRequest.getDefaultInstance());
        try (AnswerStream<SnapshotResponse> snapshot =
                one.maintenance().snapshot(SnapshotRequest.getDefaultInstance())) {
            long bytes = 0;
            for (Optional<SnapshotResponse> next = snapshot.next(); next.isPresent(); next = snapshot.next()) {
                bytes += next.get().getBlob().size();
            }
            assertThat(bytes).isGreaterThan(5_000_000);
        }
    }

    private void history() {
        long revision = client.put("a", "1");
        client.put("a", "2");
        client.kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
        WatchCreateRequest past = WatchCreateRequest.newBuilder()
                .setKey(bytes("a"))
                .setStartRevision(1)
                .build();
        CompactedException forgotten = catchThrowableOfType(CompactedException.class, () -> {
            try (Watcher watcher = client.watch(past)) {
                watcher.next();
            }
        });
        assertThat(forgotten.revision()).isEqualTo(revision);
    }

    private void users() {
        AuthUserAddRequest root = AuthUserAddRequest.newBuilder()
                .setName("root")
                .setPassword("secret")
                .build();
        client.auth().userAdd(root);
        client.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName("root").build());
        client.auth()
                .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        client.auth().authEnable(AuthEnableRequest.getDefaultInstance());
        assertThat(catchThrowableOfType(EtcdException.class, () -> client.put("a", "1"))
                        .is(ErrorCode.USER_EMPTY))
                .isTrue();
        try (EtcdClient admin = TestClients.to(endpoint).user("root", "secret").build()) {
            admin.put("a", "1");
            roles(admin);
            admin.auth().authDisable(AuthDisableRequest.getDefaultInstance());
        }
    }

    /** Users change here again and again, so that tokens get old. */
    private void roles(EtcdClient admin) {
        Permission reading = Permission.newBuilder().setKey(bytes("a")).build();
        admin.auth().roleAdd(AuthRoleAddRequest.newBuilder().setName("reader").build());
        admin.auth()
                .roleGrantPermission(AuthRoleGrantPermissionRequest.newBuilder()
                        .setName("reader")
                        .setPerm(reading)
                        .build());
        admin.auth()
                .userAdd(AuthUserAddRequest.newBuilder()
                        .setName("alice")
                        .setPassword("old")
                        .build());
        admin.auth()
                .userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                        .setUser("alice")
                        .setRole("reader")
                        .build());
        admin.auth()
                .userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                        .setName("alice")
                        .setPassword("wonder")
                        .build());
        try (EtcdClient alice = TestClients.to(endpoint).user("alice", "wonder").build()) {
            assertThat(alice.get("a")).contains("1");
            assertThat(catchThrowableOfType(EtcdException.class, () -> alice.put("a", "2"))
                            .is(ErrorCode.PERMISSION_DENIED))
                    .isTrue();
        }
        assertThat(admin.auth()
                        .userGet(
                                AuthUserGetRequest.newBuilder().setName("alice").build())
                        .getRolesList())
                .containsExactly("reader");
        assertThat(admin.auth()
                        .roleGet(AuthRoleGetRequest.newBuilder()
                                .setRole("reader")
                                .build())
                        .getPermList())
                .containsExactly(reading);
        admin.auth()
                .roleRevokePermission(AuthRoleRevokePermissionRequest.newBuilder()
                        .setRole("reader")
                        .setKey(bytes("a"))
                        .build());
        admin.auth()
                .userRevokeRole(AuthUserRevokeRoleRequest.newBuilder()
                        .setName("alice")
                        .setRole("reader")
                        .build());
        admin.auth()
                .roleDelete(AuthRoleDeleteRequest.newBuilder().setRole("reader").build());
        admin.auth()
                .userDelete(AuthUserDeleteRequest.newBuilder().setName("alice").build());
        assertThat(admin.auth()
                        .userList(AuthUserListRequest.getDefaultInstance())
                        .getUsersList())
                .containsExactly("root");
        assertThat(admin.auth()
                        .roleList(AuthRoleListRequest.getDefaultInstance())
                        .getRolesList())
                .containsExactly("root");
    }
}

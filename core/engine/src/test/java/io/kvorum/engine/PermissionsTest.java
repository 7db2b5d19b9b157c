package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;
import static io.kvorum.engine.UsersTest.refused;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.authpb.Permission;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operations;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * What a user may do with keys. Among them are the faults that etcd had to publish: what a request asks for besides its key
 * is judged like the key.
 */
class PermissionsTest {
    private final UsersWorld world = new UsersWorld(3);
    private final Kv kv = world.engines.node(1).service(Kv.class);
    private final Lease lease = world.engines.node(1).service(Lease.class);
    private RequestContext root;
    private RequestContext user;

    PermissionsTest() {
        world.addUser("u");
        world.addRole("r");
        world.grantRole("u", "r");
        world.permit("r", Permission.Type.READWRITE, "a", "b");
        world.permit("r", Permission.Type.READ, "b", "c");
        world.permit("r", Permission.Type.WRITE, "w", "x");
        world.enable();
        root = world.as("root");
        user = world.as("u");
    }

    @Test
    void r222_permissionsUniteAndAGapDenies() {
        read("a", "c");
        read("a1", "b5");
        refused(() -> read("a", "c1"), ErrorCode.PERMISSION_DENIED);
        refused(() -> read("a", "x"), ErrorCode.PERMISSION_DENIED);
        refused(() -> put("b"), ErrorCode.PERMISSION_DENIED);
        put("a");
    }

    @Test
    void r223_everyFormOfAnEndIsJudged() {
        refused(() -> read("a", "\0"), ErrorCode.PERMISSION_DENIED);
        refused(() -> read("\0", "\0"), ErrorCode.PERMISSION_DENIED);
        read("a", "");
        refused(() -> read("c", ""), ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void r224_aPreviousValueIsARead() {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(bytes("w"));
        world.engines.call(kv::put, put.build(), user);
        refused(() -> world.engines.call(kv::put, put.setPrevKv(true).build(), user), ErrorCode.PERMISSION_DENIED);
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(bytes("w"));
        refused(
                () -> world.engines.call(kv::deleteRange, delete.setPrevKv(true).build(), user),
                ErrorCode.PERMISSION_DENIED);
        world.engines.call(kv::deleteRange, delete.setPrevKv(false).build(), user);
    }

    @Test
    void r224_aTransactionNeedsTheRightsOfBothBranchesAndOfThoseInside() {
        TxnRequest foreignGuard = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(bytes("secret")))
                .build();
        TxnRequest foreignRead = TxnRequest.newBuilder()
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(bytes("secret"))))
                .build();
        TxnRequest foreignWrite = TxnRequest.newBuilder()
                .addFailure(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(bytes("b"))))
                .build();
        for (TxnRequest inner : new TxnRequest[] {foreignGuard, foreignRead, foreignWrite}) {
            refused(() -> world.engines.call(kv::txn, inner, user), ErrorCode.PERMISSION_DENIED);
            TxnRequest nested = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(inner))
                    .build();
            refused(() -> world.engines.call(kv::txn, nested, user), ErrorCode.PERMISSION_DENIED);
        }
    }

    @Test
    void r224_r226_aLeaseWithAForeignKeyIsForeign() {
        grant(1);
        world.engines.call(
                kv::put,
                PutRequest.newBuilder().setKey(bytes("secret")).setLease(1).build(),
                root);
        refused(
                () -> world.engines.call(
                        kv::put,
                        PutRequest.newBuilder().setKey(bytes("a")).setLease(1).build(),
                        user),
                ErrorCode.PERMISSION_DENIED);
        refused(
                () -> world.engines.call(
                        lease::revoke, LeaseRevokeRequest.newBuilder().setID(1).build(), user),
                ErrorCode.PERMISSION_DENIED);
        LeaseTimeToLiveRequest.Builder time =
                LeaseTimeToLiveRequest.newBuilder().setID(1);
        world.engines.call(lease::timeToLive, time.build(), user);
        refused(
                () -> world.engines.call(lease::timeToLive, time.setKeys(true).build(), user),
                ErrorCode.PERMISSION_DENIED);
    }

    @Test
    void r239_anExpiredLeaseEndsWhoseverKeysHangOnIt() {
        grant(2);
        world.engines.call(
                kv::put,
                PutRequest.newBuilder().setKey(bytes("secret")).setLease(2).build(),
                root);
        world.engines.run(Duration.ofSeconds(200));
        root = world.as("root");
        assertThat(world.engines
                        .call(
                                kv::range,
                                RangeRequest.newBuilder()
                                        .setKey(bytes("secret"))
                                        .build(),
                                root)
                        .toMessage()
                        .getKvsCount())
                .isZero();
    }

    @Test
    void r168_r225_aRefusedWatcherLeavesItsStreamOpen() {
        StreamAnswers<WatchAnswer> answers = new StreamAnswers<>();
        var stream = world.engines.node(1).service(Watch.class).open(user, answers);
        stream.request(create("a", "c1"));
        stream.request(create("a", "c"));
        world.engines.run(Duration.ofSeconds(1));
        assertThat(answers.elements)
                .extracting(WatchAnswer::cancelReason)
                .containsExactly("rpc error: code = PermissionDenied desc = etcdserver: permission denied", "");
    }

    @Test
    void r215_aTokenCountsAtAMemberThatHasNotHeardOfItYet() {
        world.engines.node(3).consensus().delivering = false;
        RequestContext fresh = world.as("u");
        StreamAnswers<WatchAnswer> answers = new StreamAnswers<>();
        world.engines.node(3).service(Watch.class).open(fresh, answers).request(create("a", "b"));
        var read = world.engines.begin(
                world.engines.node(3).service(Kv.class)::range,
                RangeRequest.newBuilder().setKey(bytes("a")).build(),
                fresh);
        world.engines.run(Duration.ofSeconds(1));
        assertThat(read.isOver()).isFalse();
        assertThat(answers.elements).isEmpty();

        world.engines.node(3).consensus().delivering = true;
        put("a");
        world.engines.run(Duration.ofSeconds(2));
        assertThat(read.isOver()).isTrue();
        read.get();
        assertThat(answers.elements).extracting(WatchAnswer::cancelReason).containsExactly("");
    }

    @Test
    void r215_aTokenLivesAsLongAsItIsUsed() {
        for (int i = 0; i < 4; i++) {
            world.engines.run(Duration.ofSeconds(200));
            read("a", "");
        }
        world.engines.run(Duration.ofSeconds(301));
        refused(() -> read("a", ""), ErrorCode.INVALID_AUTH_TOKEN);
    }

    @Test
    void r236_rightsOfAnOlderRevisionDoNotCountInTheLog() {
        long revision = world.engines
                .call(world.auth()::authStatus, AuthStatusRequest.getDefaultInstance())
                .getAuthRevision();
        appendPut(new Caller("u", revision), "a-early");
        world.engines.call(
                world.auth()::userRevokeRole,
                AuthUserRevokeRoleRequest.newBuilder().setName("u").setRole("r").build(),
                root);
        world.engines.call(
                world.auth()::userGrantRole,
                AuthUserGrantRoleRequest.newBuilder().setUser("u").setRole("r").build(),
                root);
        appendPut(new Caller("u", revision), "a-late");
        assertThat(count("a-early")).isOne();
        assertThat(count("a-late")).isZero();
    }

    private void appendPut(Caller caller, String key) {
        PutRequest put = PutRequest.newBuilder().setKey(bytes(key)).build();
        world.engines.log.appendCommand(Command.encode(caller, Operations.PUT, 1_000_000, 9, 0, 0, put));
        world.engines.run(Duration.ofSeconds(1));
    }

    private long count(String key) {
        return world.engines
                .call(kv::range, RangeRequest.newBuilder().setKey(bytes(key)).build(), root)
                .toMessage()
                .getCount();
    }

    private void read(String key, String rangeEnd) {
        RangeRequest range = RangeRequest.newBuilder()
                .setKey(bytes(key))
                .setRangeEnd(bytes(rangeEnd))
                .build();
        world.engines.call(kv::range, range, user);
        world.engines.call(kv::range, range.toBuilder().setSerializable(true).build(), user);
    }

    private void put(String key) {
        world.engines.call(kv::put, PutRequest.newBuilder().setKey(bytes(key)).build(), user);
    }

    private void grant(long id) {
        world.engines.call(
                lease::grant,
                LeaseGrantRequest.newBuilder().setID(id).setTTL(100).build(),
                root);
    }

    private static WatchRequest create(String key, String rangeEnd) {
        return WatchRequest.newBuilder()
                .setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(bytes(key)).setRangeEnd(bytes(rangeEnd)))
                .build();
    }
}

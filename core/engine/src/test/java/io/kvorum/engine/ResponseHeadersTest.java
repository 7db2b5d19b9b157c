package io.kvorum.engine;

import static io.kvorum.engine.KeyCalls.deleting;
import static io.kvorum.engine.KeyCalls.doing;
import static io.kvorum.engine.KeyCalls.everything;
import static io.kvorum.engine.KeyCalls.op;
import static io.kvorum.engine.KeyCalls.putting;
import static io.kvorum.engine.KeyCalls.reading;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.kvorum.api.Auth;
import io.kvorum.api.Election;
import io.kvorum.api.Lease;
import io.kvorum.api.Lock;
import io.kvorum.api.Maintenance;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.RangeStreamAnswer;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AuthStatusRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserListRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DowngradeRequest;
import io.kvorum.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseLeasesRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.MoveLeaderRequest;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.ResponseOp;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.SnapshotResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.v3electionpb.CampaignRequest;
import io.kvorum.api.v3electionpb.LeaderRequest;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.UnlockRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who answers, and at which revision, says the header of each answer; the members of a cluster are R20g's. */
class ResponseHeadersTest {
    private static final long MEMBER = 2;
    private static final long TERM = 2;

    private final EngineWorld world = EngineWorld.of(3);
    private final KeyCalls keys = new KeyCalls(world, MEMBER);

    ResponseHeadersTest() {
        keys.put("a", "1");
        keys.put("a", "2");
        // The other members apply it a little later.
        world.run(Duration.ofSeconds(1));
    }

    @Test
    void r20a_readsTellTheRevisionOfTheStoreNotTheOneThatTheyAskFor() {
        assertHeader(keys.range(reading("a").setRevision(2)), 3);
        assertHeader(keys.txn(doing(op(reading("a").setRevision(2)))), 3);

        StreamAnswers<RangeStreamAnswer> chunks = new StreamAnswers<>();
        keys.kv().rangeStream(EngineWorld.CALLER, reading("a").setRevision(2).build(), chunks);
        world.run(Duration.ofSeconds(1));
        assertHeader(chunks.elements.get(0).range().toMessage(), 3);
    }

    @Test
    void r20b_r20c_writesTellTheirOwnRevisionAndTheCurrentOneIfTheyChangeNothing() {
        assertHeader(keys.put("a", "3"), 4);
        assertHeader(keys.delete("nothing"), 4);
        assertHeader(keys.txn(doing(op(deleting("nothing")))), 4);
        assertHeader(keys.txn(doing(op(deleting("a")), op(putting("b", "")))), 5);
        assertHeader(
                world.call(
                        keys.kv()::compact,
                        CompactionRequest.newBuilder().setRevision(3).build()),
                5);
    }

    @Test
    void r20d_insideOfATransactionThereIsOnlyTheRevisionAsOfThatOperation() {
        List<ResponseOp> answers = keys.txn(doing(
                        op(reading("a")),
                        op(deleting("nothing")),
                        op(putting("b", "")),
                        op(deleting("nothing")),
                        op(reading("a")),
                        op(doing(op(putting("c", ""))))))
                .getResponsesList();

        assertThat(List.of(
                        answers.get(0).getResponseRange().getHeader(),
                        answers.get(1).getResponseDeleteRange().getHeader(),
                        answers.get(2).getResponsePut().getHeader(),
                        answers.get(3).getResponseDeleteRange().getHeader(),
                        answers.get(4).getResponseRange().getHeader()))
                .containsExactly(ofRevision(3), ofRevision(3), ofRevision(4), ofRevision(4), ofRevision(4));
        assertThat(answers.get(5).getResponseTxn().hasHeader()).isTrue();
        assertThat(answers.get(5).getResponseTxn().getHeader()).isEqualTo(ResponseHeader.getDefaultInstance());
    }

    private static ResponseHeader ofRevision(long revision) {
        return ResponseHeader.newBuilder().setRevision(revision).build();
    }

    @Test
    void r20e_leasesTellTheCurrentRevision() {
        Lease leases = world.node(MEMBER).service(Lease.class);
        assertHeader(
                world.call(
                        leases::grant,
                        LeaseGrantRequest.newBuilder().setID(1).setTTL(60).build()),
                3);
        assertHeader(
                world.call(
                        leases::timeToLive,
                        LeaseTimeToLiveRequest.newBuilder().setID(1).build()),
                3);
        assertHeader(world.call(leases::leases, LeaseLeasesRequest.getDefaultInstance()), 3);
        StreamAnswers<LeaseKeepAliveResponse> renewals = new StreamAnswers<>();
        leases.keepAlive(EngineWorld.CALLER, renewals)
                .request(LeaseKeepAliveRequest.newBuilder().setID(1).build());
        world.run(Duration.ofSeconds(1));
        assertHeader(renewals.elements.get(0), 3);
        keys.put(putting("leased", "").setLease(1));
        assertHeader(
                world.call(
                        leases::revoke, LeaseRevokeRequest.newBuilder().setID(1).build()),
                5);
    }

    @Test
    void r20f_watchesTellTheRevisionOfTheirEventsAndNoneWhereTheyAreCompacted() {
        keys.compact(3);
        StreamAnswers<WatchAnswer> answers = new StreamAnswers<>();
        var stream = world.node(MEMBER).service(Watch.class).open(EngineWorld.CALLER, answers);
        for (long start : new long[] {0, 2}) {
            stream.request(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(EngineWorld.bytes("a"))
                            .setStartRevision(start))
                    .build());
            world.run(Duration.ofSeconds(1));
        }
        keys.put("a", "3");
        world.run(Duration.ofSeconds(1));

        assertThat(answers.elements).hasSize(4);
        long[] revisions = {3, 3, 0, 4};
        for (int i = 0; i < revisions.length; i++) {
            assertHeader(answers.elements.get(i).toMessage(), revisions[i]);
        }
    }

    @Test
    void r20h_usersTellTheRevisionOfTheKeys() {
        Auth auth = world.node(MEMBER).service(Auth.class);
        assertHeader(
                world.call(
                        auth::userAdd,
                        AuthUserAddRequest.newBuilder().setName("u").build()),
                3);
        assertHeader(world.call(auth::userList, AuthUserListRequest.getDefaultInstance()), 3);
        assertHeader(world.call(auth::authStatus, AuthStatusRequest.getDefaultInstance()), 3);
    }

    @Test
    void r20i_r20j_maintenanceTellsTheCurrentRevisionOrHasNoHeader() {
        Maintenance maintenance = world.node(1).service(Maintenance.class);
        for (Message answer : List.of(
                world.call(maintenance::status, StatusRequest.getDefaultInstance()),
                world.call(maintenance::hash, HashRequest.getDefaultInstance()),
                world.call(maintenance::hashKv, HashKVRequest.getDefaultInstance()),
                world.call(maintenance::alarm, AlarmRequest.getDefaultInstance()),
                world.call(
                        maintenance::downgrade,
                        DowngradeRequest.newBuilder()
                                .setAction(DowngradeAction.CANCEL)
                                .build()))) {
            assertHeader(answer, 1, 3);
        }

        StreamAnswers<SnapshotResponse> pieces = new StreamAnswers<>();
        maintenance.snapshot(EngineWorld.CALLER, SnapshotRequest.getDefaultInstance(), pieces);
        world.run(Duration.ofSeconds(1));
        assertThat(pieces.completed).isTrue();
        assertThat(pieces.elements).noneMatch(SnapshotResponse::hasHeader);
        assertThat(world.call(maintenance::defragment, DefragmentRequest.getDefaultInstance())
                        .hasHeader())
                .isFalse();
        assertThat(world.call(
                                maintenance::moveLeader,
                                MoveLeaderRequest.newBuilder().setTargetID(3).build())
                        .hasHeader())
                .isFalse();
    }

    @Test
    void r20k_r374_locksAndElectionsTellWhatTheirRequestsTell() {
        Lock locks = world.node(MEMBER).service(Lock.class);
        Election elections = world.node(MEMBER).service(Election.class);
        var locked = world.call(
                locks::lock,
                LockRequest.newBuilder().setName(EngineWorld.bytes("l")).build());
        assertHeader(locked, 4);
        var campaign = CampaignRequest.newBuilder().setName(EngineWorld.bytes("e"));
        assertHeader(world.call(elections::campaign, campaign.build()), 5);
        world.run(Duration.ofSeconds(10)); // The second lease must outlast the first.
        var second = world.begin(elections::campaign, campaign.build(), EngineWorld.CALLER);
        world.run(Duration.ofSeconds(1));
        assertHeader(
                world.call(
                        locks::unlock,
                        UnlockRequest.newBuilder().setKey(locked.getKey()).build()),
                7);
        assertHeader(
                world.call(
                        elections::leader,
                        LeaderRequest.newBuilder()
                                .setName(EngineWorld.bytes("e"))
                                .build()),
                7);

        // The first lease ends, and with it its key.
        world.simulation.runUntil(second::isOver, Duration.ofSeconds(90));
        assertThat(keys.range(everything()).getHeader().getRevision()).isGreaterThan(7);
        assertHeader(second.get(), 6);
    }

    private static void assertHeader(Message answer, long revision) {
        assertHeader(answer, MEMBER, revision);
    }

    private static void assertHeader(Message answer, long member, long revision) {
        assertThat(answer.getField(answer.getDescriptorForType().findFieldByName("header")))
                .as(answer.getClass().getSimpleName())
                .isEqualTo(ResponseHeader.newBuilder()
                        .setClusterId(EngineWorld.CLUSTER_ID)
                        .setMemberId(member)
                        .setRaftTerm(TERM)
                        .setRevision(revision)
                        .build());
    }
}

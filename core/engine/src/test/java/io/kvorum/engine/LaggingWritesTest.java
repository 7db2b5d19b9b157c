package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.MemberUpdateRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.v3electionpb.LeaderKey;
import io.kvorum.api.v3electionpb.ResignRequest;
import io.kvorum.api.v3lockpb.UnlockRequest;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Member 2 applies nothing, so it would never see the result of a write. */
final class LaggingWritesTest {
    private static final ByteString KEY = EngineWorld.bytes("k");

    private final EngineWorld world = EngineWorld.of(3);

    @BeforeEach
    void lag() {
        world.node(2).consensus().delivering = false;
        call(1, PutRequest.newBuilder().setKey(KEY).build());
        world.run(Duration.ofSeconds(5));
    }

    static Stream<Message> writes() {
        TxnRequest kubernetesDeletion = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(KEY)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(2))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(KEY)))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(KEY)))
                .build();
        return Stream.of(
                kubernetesDeletion,
                UnlockRequest.newBuilder().setKey(KEY).build(),
                ResignRequest.newBuilder()
                        .setLeader(LeaderKey.newBuilder().setKey(KEY).setRev(2))
                        .build(),
                MemberAddRequest.newBuilder()
                        .addPeerURLs(EngineWorld.url(9))
                        .setIsLearner(true)
                        .build(),
                MemberUpdateRequest.newBuilder()
                        .setID(3)
                        .addPeerURLs(EngineWorld.url(9))
                        .build(),
                MemberRemoveRequest.newBuilder().setID(3).build());
    }

    @ParameterizedTest
    @MethodSource("writes")
    void theClientIsSentToAnotherMemberAndNothingIsWritten(Message request) {
        int entries = world.log.entries.size();

        assertThatThrownBy(() -> call(2, request)).isInstanceOfSatisfying(KvorumException.class, refusal -> {
            assertThat(refusal.code()).contains(ErrorCode.MEMBER_LAGGING);
            assertThat(refusal.status()).isEqualTo(StatusCode.UNAVAILABLE);
        });
        world.run(Duration.ofSeconds(1));
        assertThat(world.log.entries).hasSize(entries);
    }

    @Test
    void theMemberCanStillBeAskedToLeave() {
        call(2, MemberRemoveRequest.newBuilder().setID(2).build());
        assertThat(world.log.membership.members()).hasSize(2);
    }

    private void call(long member, Message request) {
        world.<Message, Object>call(world.node(member).engine().services()::call, request);
    }
}

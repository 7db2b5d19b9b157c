package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Lock;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.v3lockpb.LockRequest;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.spi.MemberId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules that cover all RPCs or all streams, checked with each. {@link NeedsOfRpcsTest} has those on authentication. */
final class RulesOfAllRpcsTest {
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(EngineWorld.bytes("k")).build();

    private static final RequestContext REQUIRES_LEADER = new PlainCall() {
        @Override
        public boolean requireLeader() {
            return true;
        }
    };

    private final EngineWorld world = EngineWorld.of(3);

    static Stream<Named<Rpc<?, ?, ?>>> rpcs() {
        return EtcdRpcs.ALL.stream().map(rpc -> Named.of(rpc.method().getName(), rpc));
    }

    static Stream<Named<Rpc<?, ?, ?>>> streams() {
        return rpcs().filter(rpc -> !(rpc.getPayload().call() instanceof Rpc.Unary));
    }

    static Stream<Named<Rpc<?, ?, ?>>> unaryRpcs() {
        return rpcs().filter(rpc -> rpc.getPayload().call() instanceof Rpc.Unary);
    }

    @BeforeEach
    void createWhatTheRequestsName() {
        world.call(
                world.node(1).service(Lease.class)::grant,
                LeaseGrantRequest.newBuilder().setID(1).setTTL(1_000).build());
        world.call(world.node(1).service(Kv.class)::put, PUT);
        // The response does not wait for the followers.
        world.run(Duration.ofMillis(100));
    }

    @ParameterizedTest
    @MethodSource("rpcs")
    void r187_aCallThatRequiresALeaderFailsWithoutOne(Rpc<?, ?, ?> rpc) {
        world.log.lead(null);
        world.run(Duration.ofMillis(100));

        assertFailed(call(2, rpc, REQUIRES_LEADER), ErrorCode.NO_LEADER);
    }

    @ParameterizedTest
    @MethodSource("streams")
    void r188_aStreamThatRequiresALeaderEndsAfterTwoElectionTimeoutsWithoutOne(Rpc<?, ?, ?> rpc) {
        StreamAnswers<?> requiring = call(2, rpc, REQUIRES_LEADER);
        StreamAnswers<?> other = call(2, rpc, EngineWorld.CALLER);

        world.log.lead(null);
        world.run(Duration.ofMillis(1_900));
        world.log.lead(new MemberId(1));
        world.run(Duration.ofMillis(500));
        world.log.lead(null);
        world.run(Duration.ofMillis(1_900));
        assertThat(requiring.failure).isNull();

        world.run(Duration.ofMillis(1_100));
        assertFailed(requiring, ErrorCode.NO_LEADER);
        assertThat(other.failure).isNull();
    }

    @ParameterizedTest
    @MethodSource("streams")
    void aLaggingMemberEndsTheStreamsThatRequireALeaderWithAnErrorThatClientsRetry(Rpc<?, ?, ?> rpc) {
        StreamAnswers<?> requiring = call(2, rpc, REQUIRES_LEADER);
        StreamAnswers<?> other = call(2, rpc, EngineWorld.CALLER);

        letMemberTwoLag();

        StreamAnswers<?> later = call(2, rpc, REQUIRES_LEADER);
        world.run(Duration.ofMillis(500));
        for (StreamAnswers<?> stream : List.of(requiring, later)) {
            assertThat(stream.failure).hasMessageContaining("not keeping up with its cluster");
            assertThat(stream.failure.status()).isEqualTo(StatusCode.UNAVAILABLE);
        }
        assertThat(other.failure).isNull();
    }

    @ParameterizedTest
    @MethodSource("unaryRpcs")
    void aLaggingMemberLetsNoCallTimeOut(Rpc<?, ?, ?> rpc) {
        letMemberTwoLag();

        StreamAnswers<?> outcome = call(2, rpc, EngineWorld.CALLER);

        assertThat(outcome.completed || outcome.failure != null).isTrue();
    }

    @Test
    void aLaggingMemberGoesOnForwardingRenewals() {
        LeaseKeepAliveRequest renewal =
                LeaseKeepAliveRequest.newBuilder().setID(1).build();
        Lease leases = world.node(2).service(Lease.class);
        StreamAnswers<LeaseKeepAliveResponse> earlier = new StreamAnswers<>();
        StreamAnswers<LeaseKeepAliveResponse> later = new StreamAnswers<>();
        KeepAliveStream earlierStream = leases.keepAlive(REQUIRES_LEADER, earlier);
        letMemberTwoLag();
        KeepAliveStream laterStream = leases.keepAlive(REQUIRES_LEADER, later);

        for (int i = 0; i < 20; i++) {
            earlierStream.request(renewal);
            laterStream.request(renewal);
            world.run(Duration.ofMillis(100));
        }

        for (StreamAnswers<LeaseKeepAliveResponse> stream : List.of(earlier, later)) {
            assertThat(stream.failure).isNull();
            assertThat(stream.elements).hasSize(20).allMatch(response -> response.getTTL() == 1_000);
        }
    }

    @Test
    void aFormerLeaderWithABlockedApplyLaneForwardsRenewals() {
        world.node(1).runtime().setLaneDelay("apply", Duration.ofMinutes(1));
        world.log.lead(new MemberId(2));
        world.run(Duration.ofSeconds(5));
        StreamAnswers<LeaseKeepAliveResponse> responses = new StreamAnswers<>();

        world.node(1)
                .service(Lease.class)
                .keepAlive(REQUIRES_LEADER, responses)
                .request(LeaseKeepAliveRequest.newBuilder().setID(1).build());
        world.run(Duration.ofSeconds(1));

        assertThat(responses.failure).isNull();
        assertThat(responses.elements).hasSize(1);
    }

    @Test
    void aLaggingMemberRejectsOnlyWhatItWouldWaitForAndRecovers() {
        Kv kv = world.node(2).service(Kv.class);
        RangeRequest read = RangeRequest.newBuilder().setKey(PUT.getKey()).build();
        letMemberTwoLag();

        assertThatThrownBy(() -> world.call(kv::put, PUT)).hasMessageContaining("not keeping up");
        assertThatThrownBy(() -> world.call(kv::range, read)).hasMessageContaining("not keeping up");
        assertThat(world.call(kv::range, read.toBuilder().setSerializable(true).build())
                        .toMessage()
                        .getCount())
                .isOne();

        world.node(2).consensus().delivering = true;
        world.node(2).consensus().deliver();
        world.run(Duration.ofMillis(500));
        assertThat(world.call(kv::put, PUT).header().revision()).isEqualTo(4);
    }

    @Test
    void r366_aWaiterThatALaggingMemberSendsAwayLeavesTheQueue() {
        LockRequest.Builder lock = LockRequest.newBuilder().setName(EngineWorld.bytes("lock"));
        world.call(world.node(1).service(Lock.class)::lock, lock.build());
        StreamAnswers<LockResponse> waiter = new StreamAnswers<>();
        world.node(2)
                .service(Lock.class)
                .lock(REQUIRES_LEADER, lock.setLease(1).build(), Reply.of(won -> waiter.complete(), waiter::fail));
        world.run(Duration.ofMillis(100));

        letMemberTwoLag();

        assertThat(waiter.failure).hasMessage(ErrorCode.MEMBER_LAGGING.text());
        RangeRequest place =
                RangeRequest.newBuilder().setKey(EngineWorld.bytes("lock/1")).build();
        assertThat(world.call(world.node(1).service(Kv.class)::range, place)
                        .toMessage()
                        .getKvsList())
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("rpcs")
    void r284_aLearnerServesOnlyStatusAndSnapshots(Rpc<?, ?, ?> rpc) {
        long learner = world.addLearner();
        world.urls.put(new MemberId(learner), EngineWorld.url(9));
        world.start(learner);
        world.run(Duration.ofSeconds(1));

        StreamAnswers<?> outcome = call(learner, rpc, EngineWorld.CALLER);

        if (Set.of("Status", "Snapshot").contains(rpc.method().getName())) {
            assertThat(outcome.failure).isNull();
        } else {
            assertFailed(outcome, ErrorCode.NOT_SUPPORTED_FOR_LEARNER);
        }
    }

    private void letMemberTwoLag() {
        world.node(2).consensus().delivering = false;
        world.call(world.node(1).service(Kv.class)::put, PUT);
        world.run(Duration.ofSeconds(5));
    }

    private static void assertFailed(StreamAnswers<?> outcome, ErrorCode expected) {
        assertThat(Optional.ofNullable(outcome.failure).map(KvorumException::text))
                .contains(expected.text());
        assertThat(outcome.failure.status()).isEqualTo(expected.exception().status());
    }

    /** The client reads nothing, so that every stream stays open. */
    private <S, Q extends Message, A> StreamAnswers<A> call(long member, Rpc<S, Q, A> rpc, RequestContext context) {
        S service = world.node(member).service(rpc.service());
        Q request = NeedsOfRpcsTest.filled(rpc.request(), context);
        StreamAnswers<A> outcome = new StreamAnswers<>();
        outcome.room = 0;
        if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
            unary.call(service, context, request, Reply.of(response -> outcome.complete(), outcome::fail));
        } else if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
            stream.call(service, context, request, outcome);
        } else if (rpc.call() instanceof Rpc.BothWays<S, Q, A> stream) {
            stream.open(service, context, outcome).request(request);
        }
        world.run(Duration.ofMillis(100));
        return outcome;
    }
}

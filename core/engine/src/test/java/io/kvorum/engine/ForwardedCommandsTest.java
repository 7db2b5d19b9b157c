package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.StringValue;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import org.junit.jupiter.api.Test;

/** A command that cannot be applied ends all members, so nobody can pass one on. */
final class ForwardedCommandsTest {
    private static final MemberId FOLLOWER = new MemberId(2);
    private static final long TERM = 7;
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();

    private final ReplicatedStateMachine machine =
            EngineWorld.of(1).node(1).engine().machine();

    private boolean accepts(Operation<?, ?> operation, long decidedTerm, MessageLite request) {
        Bytes command = Command.encode(Caller.ANONYMOUS, operation, 1, FOLLOWER.value(), 0, decidedTerm, request);
        return machine.acceptsFrom(FOLLOWER, TERM, command);
    }

    private static TxnRequest twice(PutRequest put) {
        RequestOp operation = RequestOp.newBuilder().setRequestPut(put).build();
        return TxnRequest.newBuilder()
                .addSuccess(operation)
                .addSuccess(operation)
                .build();
    }

    private static LeaseGrantRequest lease(long id, long seconds) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(seconds).build();
    }

    @Test
    void whatFollowersPropose() {
        assertThat(accepts(Operations.PUT, 0, PUT)).isTrue();
        assertThat(accepts(Operations.LEASE_GRANT, 0, lease(5, 60))).isTrue();
        // Decided by a former leader: it is void, but no lie
        assertThat(accepts(Operations.CLUSTER_VERSION, TERM - 1, StringValue.of("3.7.0")))
                .isTrue();
    }

    @Test
    void whatNoFollowerProposes() {
        assertThat(accepts(Operations.PUT, 0, PutRequest.getDefaultInstance())).isFalse();
        assertThat(accepts(Operations.TXN, 0, twice(PUT))).isFalse();
        assertThat(accepts(Operations.LEASE_GRANT, 0, lease(5, Long.MAX_VALUE))).isFalse();
        assertThat(accepts(Operations.LEASE_GRANT, 0, lease(0, 60))).isFalse();
        // Only the leader of a term decides in it
        assertThat(accepts(Operations.CLUSTER_VERSION, TERM, StringValue.of("99.0.0")))
                .isFalse();
        assertThat(accepts(Operations.CLUSTER_VERSION, 0, StringValue.of("99.0.0")))
                .isFalse();
    }

    @Test
    void whatIsNoCommandOrSomebodyElses() {
        Bytes command = Command.encode(Caller.ANONYMOUS, Operations.PUT, 1, FOLLOWER.value(), 0, 0, PUT);
        assertThat(machine.acceptsFrom(new MemberId(3), TERM, command)).isFalse();
        assertThat(machine.acceptsFrom(FOLLOWER, TERM, Bytes.EMPTY)).isFalse();
        assertThat(machine.acceptsFrom(FOLLOWER, TERM, Bytes.utf8("no command at all, but long enough")))
                .isFalse();
        assertThat(machine.acceptsFrom(FOLLOWER, TERM, command.slice(0, command.length() - 2)))
                .isFalse();
    }
}

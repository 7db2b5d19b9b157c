package io.kvorum.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import java.util.List;
import java.util.function.IntFunction;

/** Applies requests to a state as the next log entries. */
final class Entries {
    static final long LEASE = 7;
    static final DeleteRangeRequest DELETE_ALL = DeleteRangeRequest.newBuilder()
            .setKey(UnsafeByteOperations.unsafeWrap(new byte[1]))
            .setRangeEnd(UnsafeByteOperations.unsafeWrap(new byte[1]))
            .build();

    private static final int PUTS_PER_TRANSACTION = 128;

    private Entries() {}

    static <Q extends MessageLite> Applied apply(ReplicatedState state, Operation<Q, ?> operation, Q request) {
        long index = state.applied().index() + 1;
        return state.apply(List.of(new CommittedEntry.Command(
                index, 1, Command.encode(Caller.ANONYMOUS, operation, index, 1, 0, 0, request))));
    }

    /** Puts the keys, on {@link #LEASE} if asked. */
    static void fill(ReplicatedState state, int count, IntFunction<String> key, boolean leased) {
        apply(
                state,
                Operations.LEASE_GRANT,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(60).build());
        for (int first = 0; first < count; first += PUTS_PER_TRANSACTION) {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int i = first; i < Math.min(count, first + PUTS_PER_TRANSACTION); i++) {
                puts.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(ByteString.copyFromUtf8(key.apply(i)))
                        .setValue(ByteString.copyFromUtf8("value"))
                        .setLease(leased ? LEASE : 0);
            }
            apply(state, Operations.TXN, puts.build());
        }
    }
}

package io.kvorum.benchmarks.recording;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import java.util.List;

/**
 * An entry of a recording. A recording is a {@link Start}, the starting state in any order, a {@link StateEnd}, and then calls and
 * changes in the order of time. Times are microseconds since the start, or 0 in a recording without timing.
 */
public sealed interface Entry {
    /** The user of a call without a login. */
    String ANONYMOUS = "";

    /** The user of a call whose identity the recorder could not tell. Such a call is replayed with all permissions. */
    String ADMINISTRATOR = "\0";

    /** No call has this number. Its {@link Close} entries say what the recorder has missed; releases that do not know them skip them. */
    long NOTE = 0;

    /** The first entry, with the revision of the starting state. */
    record Start(long revision, boolean timed, String source) implements Entry {}

    record Key(KeyValue keyValue) implements Entry {}

    /** A lease, with the TTL that it was granted. */
    record Lease(long id, long ttlSeconds) implements Entry {}

    record Role(io.kvorum.api.authpb.Role role) implements Entry {}

    /** A user and its roles, without a password. */
    record User(io.kvorum.api.authpb.User user) implements Entry {}

    record StateEnd(boolean authEnabled) implements Entry {}

    /** The start of a call. The method has its full name, such as {@code etcdserverpb.KV/Put}. */
    record Open(long call, long micros, int connection, String user, String method) implements Entry {}

    record Request(long call, long micros, ByteString message) implements Entry {}

    record Response(long call, long micros, ByteString message) implements Entry {}

    /** Missing for a call that was still open when the recording ended. */
    record Close(long call, long micros, Status.Code code, String description) implements Entry {}

    /** The events of one revision, without previous values. Every revision has one, whether or not a recorded call caused it. */
    record Change(long micros, long revision, List<Event> events) implements Entry {
        /** Returns a transaction with one request for each event. */
        public TxnRequest asTxn() {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (Event event : events) {
                KeyValue kv = event.getKv();
                if (event.getType() == Event.EventType.DELETE) {
                    txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(kv.getKey());
                } else {
                    txn.addSuccessBuilder()
                            .getRequestPutBuilder()
                            .setKey(kv.getKey())
                            .setValue(kv.getValue())
                            .setLease(kv.getLease());
                }
            }
            return txn.build();
        }
    }
}

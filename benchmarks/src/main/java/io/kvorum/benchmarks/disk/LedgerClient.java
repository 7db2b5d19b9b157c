package io.kvorum.benchmarks.disk;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.CallOptions;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.CompactionResponse;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DefragmentResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.benchmarks.load.BlockingCalls;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Sends the writes of a {@link Ledger} and other blocking requests. A failed request throws gRPC's exception. Thread-safe. */
final class LedgerClient implements AutoCloseable {
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);
    private static final int PADDING_BYTES = 512 << 10;
    private static final int TIMEOUT_SECONDS = 30;

    private final LoadConnections connection;
    private final Ledger ledger;

    LedgerClient(ClientAddress address, Ledger ledger) {
        this.connection = new LoadConnections(address, 1);
        this.ledger = ledger;
    }

    /** Returns the revision. */
    long write() {
        return send(TxnRequest.newBuilder());
    }

    /** Pads the write with a branch that is never executed. That fills log segments quickly while the storage stays small. */
    void writePadded() {
        byte[] padding = new byte[PADDING_BYTES];
        new SplittableRandom(ledger.count()).nextBytes(padding);
        TxnRequest.Builder request = TxnRequest.newBuilder();
        request.addFailureBuilder()
                .getRequestPutBuilder()
                .setKey(ByteString.copyFromUtf8("padding"))
                .setValue(ByteString.copyFrom(padding));
        send(request);
    }

    private long send(TxnRequest.Builder request) {
        Ledger.Write write = ledger.next();
        ByteString key = ByteString.copyFromUtf8(write.key());
        if (write.value().isEmpty()) {
            request.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key);
        } else {
            request.addSuccessBuilder().getRequestPutBuilder().setKey(key).setValue(write.value());
        }
        long revision =
                call("KV/Txn", request, TxnResponse.parser()).getHeader().getRevision();
        ledger.acknowledge(write, revision);
        return revision;
    }

    RangeResponse readAll() {
        connection.of(0).resetConnectBackoff();
        return call(
                "KV/Range", RangeRequest.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS), RangeResponse.parser());
    }

    /** Writes, compacts up to that write, and waits until the storage is flushed. */
    void compact() {
        call(
                "KV/Compact",
                CompactionRequest.newBuilder().setRevision(write()).setPhysical(true),
                CompactionResponse.parser());
    }

    void defragment() {
        call("Maintenance/Defragment", DefragmentRequest.newBuilder(), DefragmentResponse.parser());
    }

    List<AlarmMember> spaceAlarms() {
        return call("Maintenance/Alarm", AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE), AlarmResponse.parser())
                .getAlarmsList();
    }

    void disarm(AlarmMember alarm) {
        AlarmRequest.Builder request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.getMemberID())
                .setAlarm(alarm.getAlarm());
        call("Maintenance/Alarm", request, AlarmResponse.parser());
    }

    private <T> T call(String method, Message.Builder request, Parser<T> response) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return BlockingCalls.call(connection.of(0), method, options, request.build(), response);
    }

    @Override
    public void close() {
        connection.close();
    }
}

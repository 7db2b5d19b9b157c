package io.kvorum.benchmarks.disk;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmResponse;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import java.util.List;
import java.util.SplittableRandom;

/** Sends the writes of a {@link Ledger} and other blocking requests. A failed request throws gRPC's exception. Thread-safe. */
final class LedgerClient implements AutoCloseable {
    private static final int PADDING_BYTES = 512 << 10;
    private static final int TIMEOUT_SECONDS = 30;

    private final LoadConnections connection;
    private final BlockingClient client;
    private final Ledger ledger;

    LedgerClient(ClientAddress address, Ledger ledger) {
        this.connection = new LoadConnections(address, 1);
        this.client = new BlockingClient(connection.of(0), TIMEOUT_SECONDS);
        this.ledger = ledger;
    }

    /** Returns the revision. */
    long write() {
        return send(ledger.next(), TxnRequest.newBuilder());
    }

    void delete() {
        send(ledger.nextDeletion(), TxnRequest.newBuilder());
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
        send(ledger.next(), request);
    }

    private long send(Ledger.Write write, TxnRequest.Builder request) {
        ByteString key = ByteString.copyFromUtf8(write.key());
        if (write.value().isEmpty()) {
            request.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key);
        } else {
            request.addSuccessBuilder().getRequestPutBuilder().setKey(key).setValue(write.value());
        }
        long revision = client.txn(request.build()).getHeader().getRevision();
        ledger.acknowledge(write, revision);
        return revision;
    }

    RangeResponse readAll() {
        connection.of(0).resetConnectBackoff();
        return client.range(BlockingClient.keysUnder("").build());
    }

    /** Writes, compacts up to that write, and waits until the storage is flushed. */
    void compact() {
        client.compact(write());
    }

    void defragment() {
        client.defragment();
    }

    List<AlarmMember> spaceAlarms() {
        AlarmRequest request =
                AlarmRequest.newBuilder().setAlarm(AlarmType.NOSPACE).build();
        return client.call("Maintenance/Alarm", request, AlarmResponse.parser()).getAlarmsList();
    }

    void disarm(AlarmMember alarm) {
        AlarmRequest.Builder request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.getMemberID())
                .setAlarm(alarm.getAlarm());
        client.call("Maintenance/Alarm", request.build());
    }

    @Override
    public void close() {
        connection.close();
    }
}

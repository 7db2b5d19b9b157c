package io.kvorum.e2e.stress;

import static io.kvorum.e2e.stress.Conditions.MIB;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.KVGrpc;
import io.kvorum.api.etcdserverpb.MaintenanceGrpc;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.e2e.fixtures.ManyKeys;
import io.kvorum.e2e.fixtures.Requests;
import java.util.Iterator;

/** The clients that only send requests, and keep no state between their steps. */
final class LoadClients {
    private LoadClients() {}

    /** Puts the next keys: as fast as it can, unless the seed is about timeouts. */
    static void write(Client client) {
        Data data = client.data;
        long sent = client.records.putsSent.getAndAdd(data.batch());
        int first = (int) (data.inserts() ? sent : sent % (data.keys() - data.keys() % data.batch()));
        long revision = client.connection.put(first, data.batch(), data::key, data::value, 0);
        client.records.writes.add(new Records.Change(first, data.batch(), revision));
        client.records.countEvents(revision, data.batch());
        client.records.putsAcknowledged.addAndGet(data.batch());
        client.pause(client.conditions.limit() == Limit.TIMEOUTS ? 500 : 0);
    }

    /** Reads large ranges: sorted or not, in one response, as a stream or in a transaction. */
    static void read(Client client) {
        Draw draw = client.draw;
        // The responses of all readers must fit into the test's own memory.
        int bytes = 512 * MIB / Math.max(2, client.conditions.clients().getOrDefault(ClientKind.READER, 1));
        RangeRequest.Builder range =
                Data.WRITTEN.range().setLimit(1 + bytes / client.data.rowBytes() / draw.oneOf(1, 1, 16));
        range.setKeysOnly(draw.percent(15)).setSerializable(draw.percent(30));
        boolean streamed = draw.percent(15);
        if (!streamed && draw.percent(25)) {
            range.setSortOrder(RangeRequest.SortOrder.DESCEND).setSortTargetValue(draw.between(0, 4));
        }
        var method = streamed ? KVGrpc.getRangeStreamMethod() : KVGrpc.getRangeMethod();
        Iterator<?> responses = draw.percent(20)
                ? client.connection.unread(
                        KVGrpc.getTxnMethod(), Requests.txn(Requests.op(range)).build())
                : client.connection.unread(method, range.build());
        responses.forEachRemaining(response -> {});
    }

    /** Sends small transactions whose comparisons make the member read values. */
    static void compare(Client client) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = client.draw.longTail(1, 16); i > 0; i--) {
            int number = client.anyNumber();
            ByteString end = client.data.key(number + client.draw.longTail(1, client.data.keys()));
            txn.addCompare(Requests.guard("", Compare.CompareTarget.VALUE, Compare.CompareResult.NOT_EQUAL)
                    .setKey(client.data.key(number))
                    .setRangeEnd(client.draw.percent(30) ? end : ByteString.EMPTY)
                    .setValue(Data.noise(number, 7)));
        }
        client.connection.kv().txn(txn.build());
    }

    /** Deletes ranges of any size, with or without asking for their values. */
    static void delete(Client client) {
        Draw draw = client.draw;
        client.pause(draw.longTail(100, 4_000));
        if (client.isStopping()) {
            return; // A deletion with an unknown outcome would exempt its keys from the check of writes.
        }
        int first = draw.oneOf(0, client.anyNumber());
        int count = draw.oneOf(client.data.keys(), draw.longTail(1, client.data.keys()));
        var request = DeleteRangeRequest.newBuilder().setPrevKv(draw.percent(30));
        request.setKey(client.data.key(first)).setRangeEnd(client.data.key(first + count));
        long revision = Long.MAX_VALUE;
        try {
            client.connection
                    .unread(KVGrpc.getDeleteRangeMethod(), request.build())
                    .forEachRemaining(response -> {});
            revision = client.connection.revision();
        } finally {
            client.records.deletions.add(new Records.Change(first, count, revision));
        }
    }

    /** Attaches few or many keys to a short lease, renews it, and then revokes it or lets it expire. */
    static void holdLease(Client client) {
        long lease = client.connection.grant(client.draw.between(2, 5));
        ManyKeys keys = new ManyKeys("leased/" + lease + "/");
        int count = client.draw.longTail(1, 128);
        for (int i = client.draw.longTail(1, 200); i > 0; i--) {
            client.connection.put(i * count, count, keys::key, number -> ByteString.EMPTY, lease);
            client.connection.renew(lease);
        }
        client.pause(client.draw.longTail(1, 1_000));
        if (client.draw.percent(50)) {
            client.connection.revoke(lease);
        }
    }

    /** Downloads a snapshot, quickly or slowly. */
    static void download(Client client) {
        client.pause(client.draw.longTail(200, 3_000));
        int millis = client.draw.oneOf(0, 5, 500);
        var parts = client.connection.unread(MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance());
        parts.forEachRemaining(part -> client.pause(millis));
    }

    /** Compacts all or nearly all history, and sometimes defragments a member. */
    static void compact(Client client) {
        client.pause(client.draw.longTail(200, 3_000));
        var request = CompactionRequest.newBuilder().setPhysical(client.draw.percent(20));
        request.setRevision(Math.max(1, client.connection.revision() - client.draw.oneOf(0, 0, 10)));
        client.connection.kv().compact(request.build());
        if (client.draw.percent(5)) {
            client.connection.maintenance().defragment(DefragmentRequest.getDefaultInstance());
        }
    }
}

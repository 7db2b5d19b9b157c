package io.kvorum.e2e;

import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;

/** Sends the same {@link RandomRequests} to two empty servers. Their responses and errors must be equal except for IDs and terms. */
public final class RandomComparison {
    private static final long[] LEASES = {801, 802};
    private static final long LEASE_SECONDS = 86_400;

    private RandomComparison() {}

    /** Fails at the first of {@code count} requests to which {@code actual} responds differently than {@code expected}. */
    public static void run(GrpcClient actual, GrpcClient expected, long seed, int count) {
        SideBySide both = new SideBySide(actual, expected);
        for (long id : LEASES) {
            LeaseGrantRequest grant = LeaseGrantRequest.newBuilder()
                    .setID(id)
                    .setTTL(LEASE_SECONDS)
                    .build();
            both.ask("grant " + id, client -> client.lease().leaseGrant(grant));
        }
        RandomRequests requests = new RandomRequests(seed, LEASES);
        for (int i = 0; i < count; i++) {
            Message request = requests.next();
            both.ask("request " + i + " of seed " + seed + ": " + request, client -> send(client, request));
            requests.revision(expected.get("any").getHeader().getRevision());
        }
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(Requests.ALL_AFTER)
                .setRangeEnd(Requests.ALL_AFTER)
                .build();
        both.ask("all keys", client -> client.kv().range(all));
    }

    private static Message send(GrpcClient client, Message request) {
        if (request instanceof PutRequest put) {
            return client.kv().put(put);
        } else if (request instanceof RangeRequest range) {
            return client.kv().range(range);
        } else if (request instanceof DeleteRangeRequest delete) {
            return client.kv().deleteRange(delete);
        } else if (request instanceof TxnRequest txn) {
            return client.kv().txn(txn);
        }
        return client.kv().compact((CompactionRequest) request);
    }
}

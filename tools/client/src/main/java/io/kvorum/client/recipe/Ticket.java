package io.kvorum.client.recipe;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.LeaseLostException;
import java.util.List;
import java.util.OptionalLong;

/** One contender's key in a {@link WaitQueue}. */
final class Ticket {
    private final WaitQueue queue;
    private final EtcdClient client;
    private final KeptLease lease;
    private final boolean ownsLease;
    private final ByteString key;

    /** 0 until the key is known to exist. */
    private volatile long createRevision;

    private volatile boolean attempted;
    private volatile boolean usedByAnother;

    /**
     * @param own this ticket's key, with the header of the read
     * @param ahead the contenders ahead of this ticket, nearest first
     */
    record Position(RangeResponse own, List<KeyValue> ahead) {}

    /** @param ownsLease whether the lease was granted for this ticket alone */
    Ticket(WaitQueue queue, KeptLease lease, boolean ownsLease) {
        this.queue = queue;
        this.client = queue.client();
        this.lease = lease;
        this.ownsLease = ownsLease;
        this.key = queue.prefix().prefix().concat(ByteString.copyFromUtf8(Long.toHexString(lease.id())));
    }

    WaitQueue queue() {
        return queue;
    }

    KeptLease lease() {
        return lease;
    }

    ByteString key() {
        return key;
    }

    long createRevision() {
        return createRevision;
    }

    /** A comparison that holds while the key that this ticket created exists or, before its creation, while there is no key. */
    Compare unchanged() {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL)
                .setCreateRevision(createRevision)
                .build();
    }

    /** Creates the key, unless this ticket has done so. If a response is lost, the next call finds the key and keeps its place. */
    void enter() {
        if (createRevision != 0) {
            return;
        }
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(unchanged())
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(key)
                                .setValue(queue.value())
                                .setLease(lease.id())))
                .addFailure(readOwnKey())
                .build();
        boolean firstAttempt = !attempted;
        attempted = true;
        TxnResponse response;
        try {
            response = client.kv().txn(request);
        } catch (EtcdException failure) {
            throw failure.is(ErrorCode.LEASE_NOT_FOUND) ? lost() : failure;
        }
        if (!response.getSucceeded() && !ownsLease && firstAttempt) {
            usedByAnother = true;
            throw new IllegalStateException(
                    key.toStringUtf8() + " already exists: a lease can hold only one place in a queue");
        }
        createRevision = response.getSucceeded()
                ? response.getHeader().getRevision()
                : response.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
    }

    private RequestOp.Builder readOwnKey() {
        return RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key));
    }

    /**
     * Reads this ticket's key and the contenders ahead in one request, so a contender whose key has expired never mistakes an empty queue
     * for its turn.
     *
     * @throws LeaseLostException if the key is gone or the lease may have expired
     */
    Position position() {
        TxnResponse response = client.kv()
                .txn(TxnRequest.newBuilder()
                        .addCompare(unchanged())
                        .addSuccess(readOwnKey())
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestRange(queue.lastContenders().setMaxCreateRevision(createRevision - 1)))
                        .build());
        if (!response.getSucceeded() || !lease.alive()) {
            throw lost();
        }
        return new Position(
                response.getResponses(0).getResponseRange().toBuilder()
                        .setHeader(response.getHeader())
                        .build(),
                response.getResponses(1).getResponseRange().getKvsList());
    }

    /** Returns a current revision at which the key exists; empty if it is gone. */
    OptionalLong confirm() {
        TxnResponse response =
                client.kv().txn(TxnRequest.newBuilder().addCompare(unchanged()).build());
        return response.getSucceeded() ? OptionalLong.of(response.getHeader().getRevision()) : OptionalLong.empty();
    }

    /**
     * Removes the key within the client's timeout.
     *
     * @throws EtcdException if that fails and the lease is the caller's; the key then stays until the lease is revoked or expires
     */
    void leave() {
        if (ownsLease) {
            Leases.revoke(client, lease, queue.ttl());
        } else if (attempted && !usedByAnother) {
            Retries.cleanUp(client, queue.ttl(), this::deleteKey);
        }
    }

    /** Like {@link #leave}, but returns at once. */
    void leaveInBackground() {
        if (ownsLease) {
            Leases.revokeInBackground(client, lease, queue.ttl());
        } else if (createRevision != 0) {
            Retries.cleanUpInBackground(client, queue.ttl(), this::deleteKey);
        }
    }

    /**
     * If the lease is no longer alive, lets the key expire with it and returns true. Removing such a key would cut
     * short the {@linkplain KeptLease safety margin}, in which the owner stops its work.
     */
    boolean leaveToExpiry() {
        if (lease.alive()) {
            return false;
        }
        if (ownsLease) {
            lease.close();
        }
        return true;
    }

    private void deleteKey(EtcdClient limited) {
        // Without a create revision, the put may or may not have been applied.
        limited.kv()
                .txn(TxnRequest.newBuilder()
                        .addAllCompare(createRevision == 0 ? List.of() : List.of(unchanged()))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestDeleteRange(
                                        DeleteRangeRequest.newBuilder().setKey(key)))
                        .build());
    }

    private LeaseLostException lost() {
        return new LeaseLostException(key.toStringUtf8());
    }
}

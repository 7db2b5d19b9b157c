package io.kvorum.client.recipe;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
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
import java.util.Optional;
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

    /** The puts of the key whose outcome is unknown. Each of them may still be applied. */
    private int unanswered;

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

    /** For a key that the caller has created, on a lease that was granted for it alone. */
    Ticket(WaitQueue queue, KeptLease lease, ByteString key, long createRevision) {
        this.queue = queue;
        this.client = queue.client();
        this.lease = lease;
        this.ownsLease = true;
        this.key = key;
        this.createRevision = createRevision;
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

    /**
     * Creates the key, unless this ticket has done so. If a response is lost, the next call finds the key and keeps its place.
     *
     * @return the position, if the same request has read it
     */
    Optional<Position> enter() {
        if (createRevision != 0) {
            return Optional.empty();
        }
        // After a lost response, an older key of this lease could not be told from this ticket's.
        if (!ownsLease && unanswered == 0 && confirm().isEmpty()) {
            throw usedByAnother();
        }
        PutRequest.Builder put = PutRequest.newBuilder().setKey(key).setValue(queue.value());
        TxnRequest.Builder request = TxnRequest.newBuilder()
                .addCompare(unchanged())
                .addSuccess(RequestOp.newBuilder().setRequestPut(put.setLease(lease.id())))
                .addFailure(readOwnKey());
        if (!ownsLease) {
            // This saves the round trip that the check above costs. Before the put, all contenders are ahead.
            request.addSuccess(0, RequestOp.newBuilder().setRequestRange(queue.lastContenders()))
                    .addSuccess(readOwnKey());
        }
        TxnResponse response;
        try {
            response = client.kv().txn(request.build());
        } catch (EtcdException failure) {
            unanswered += failure.retry() == Retry.UNKNOWN_OUTCOME ? 1 : 0;
            throw failure.is(ErrorCode.LEASE_NOT_FOUND) ? lost() : failure;
        }
        if (response.getSucceeded()) {
            createRevision = response.getHeader().getRevision();
            return ownsLease ? Optional.empty() : positionIn(response);
        }
        if (!ownsLease && unanswered == 0) {
            throw usedByAnother();
        }
        adopt(response.getResponses(0).getResponseRange());
        return Optional.empty();
    }

    /** Takes the key, if the read has found it, as the result of one unanswered put. */
    private void adopt(RangeResponse found) {
        if (found.getKvsCount() > 0) {
            createRevision = found.getKvs(0).getCreateRevision();
            unanswered--;
        }
    }

    private IllegalStateException usedByAnother() {
        return new IllegalStateException(
                key.toStringUtf8() + " already exists: a lease can hold only one place in a queue");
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
        return WaitQueue.readEnough(queue.lastContenders().setMaxCreateRevision(createRevision - 1), this::position);
    }

    private Optional<Position> position(RangeRequest ahead) {
        return positionIn(client.kv()
                .txn(TxnRequest.newBuilder()
                        .addCompare(unchanged())
                        .addSuccess(RequestOp.newBuilder().setRequestRange(ahead))
                        .addSuccess(readOwnKey())
                        .build()));
    }

    /** The first response has the contenders ahead, and the last one this ticket's key. */
    private Optional<Position> positionIn(TxnResponse response) {
        if (!response.getSucceeded() || !lease.alive()) {
            throw lost();
        }
        RangeResponse own = response.getResponses(response.getResponsesCount() - 1).getResponseRange().toBuilder()
                .setHeader(response.getHeader())
                .build();
        return queue.contendersIn(response.getResponses(0).getResponseRange()).map(ahead -> new Position(own, ahead));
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
        } else if (createRevision != 0 || unanswered > 0) {
            Retries.cleanUp(client, queue.ttl(), this::deleteKey);
        }
    }

    /** Like {@link #leave}, for a waiter. It also throws if the key may still be created with the caller's lease. */
    void giveUp() {
        leave();
        if (!ownsLease && unanswered > 0) {
            String text = key.toStringUtf8() + " may still be created, and would block the queue; revoke its lease";
            throw new EtcdException(StatusCode.UNKNOWN, text, Retry.UNKNOWN_OUTCOME, null);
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

    /** The deletion is conditional, because it may be applied after a later acquisition with the same lease. */
    private void deleteKey(EtcdClient limited) {
        if (createRevision == 0) {
            // This deletes nothing. Unlike a read, it waits behind a put that the member has not committed yet.
            TxnResponse response =
                    limited.kv().txn(deletion().addFailure(readOwnKey()).build());
            adopt(response.getResponses(0).getResponseRange());
        }
        if (createRevision != 0) {
            limited.kv().txn(deletion().build());
        }
    }

    private TxnRequest.Builder deletion() {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(key);
        return TxnRequest.newBuilder()
                .addCompare(unchanged())
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete));
    }

    private LeaseLostException lost() {
        return new LeaseLostException(key.toStringUtf8());
    }
}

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
import io.kvorum.client.http2.Deadline;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** One contender's key in a {@link WaitQueue}. */
final class Ticket {
    private final WaitQueue queue;
    private final EtcdClient client;
    private final KeptLease lease;
    private final boolean ownsLease;
    private final ByteString key;

    /** 0 until the key is known to exist. */
    private volatile long createRevision;

    private volatile boolean usedByAnother;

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

    /** True while the key that this ticket created exists, and before that while there is no key. */
    Compare unchanged() {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL)
                .setCreateRevision(createRevision)
                .build();
    }

    /** Creates the key. If a response is lost, the retry finds the key and keeps its place. */
    void enter(ByteString value, Deadline deadline) throws InterruptedException {
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(unchanged())
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(key)
                                .setValue(value)
                                .setLease(lease.id())))
                .addFailure(readOwnKey())
                .build();
        AtomicInteger attempts = new AtomicInteger();
        TxnResponse response;
        try {
            response = Retries.call(client, deadline, () -> {
                attempts.incrementAndGet();
                return client.kv().txn(request);
            });
        } catch (EtcdException failure) {
            throw failure.is(ErrorCode.LEASE_NOT_FOUND) ? lost() : failure;
        }
        if (!response.getSucceeded() && !ownsLease && attempts.get() == 1) {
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
     * Waits until fewer contenders than permits are ahead.
     *
     * @return the own key as read by the request that proved this, or empty at the deadline
     * @throws LeaseLostException if the key is gone or the lease may have expired
     */
    Optional<RangeResponse> awaitTurn(Deadline deadline) throws InterruptedException {
        // One request checks both, so a contender whose key has expired never takes an empty queue for its turn.
        TxnRequest position = TxnRequest.newBuilder()
                .addCompare(unchanged())
                .addSuccess(readOwnKey())
                .addSuccess(RequestOp.newBuilder()
                        .setRequestRange(queue.prefix()
                                .range()
                                .setMaxCreateRevision(createRevision - 1)
                                .setSortTarget(RangeRequest.SortTarget.CREATE)
                                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                                .setLimit(queue.permits())
                                .setKeysOnly(!queue.counted())))
                .build();
        while (true) {
            TxnResponse response =
                    Retries.call(client, deadline, () -> client.kv().txn(position));
            if (!response.getSucceeded() || !lease.alive()) {
                throw lost();
            }
            RangeResponse own = response.getResponses(0).getResponseRange();
            List<KeyValue> ahead = response.getResponses(1).getResponseRange().getKvsList();
            if (queue.counted()) {
                requireSamePermits(own.getKvs(0), ahead);
            }
            if (ahead.size() < queue.permits()) {
                return Optional.of(
                        own.toBuilder().setHeader(response.getHeader()).build());
            }
            if (deadline.passed()) {
                return Optional.empty();
            }
            // Nothing changes for this contender while its nearest predecessors all remain.
            Set<ByteString> relevant = new HashSet<>(Set.of(key));
            ahead.forEach(other -> relevant.add(other.getKey()));
            Deletions.await(
                    client,
                    queue.prefix().watch(),
                    relevant,
                    response.getHeader().getRevision(),
                    deadline.orIn(queue.ttl()));
        }
    }

    private void requireSamePermits(KeyValue own, List<KeyValue> ahead) {
        for (KeyValue other : ahead) {
            if (!other.getValue().equals(own.getValue())) {
                throw new IllegalStateException(other.getKey().toStringUtf8() + " does not belong to a semaphore with "
                        + queue.permits() + " permits: all users of a semaphore must give the same number");
            }
        }
    }

    /** Returns when the key is gone. The periodic read also notices a cluster that was restored from a backup. */
    void awaitDeletion(long sinceRevision) throws InterruptedException {
        TxnRequest check = TxnRequest.newBuilder().addCompare(unchanged()).build();
        long revision = sinceRevision;
        while (true) {
            Deletions.await(client, key, revision, Deadline.in(queue.ttl()));
            TxnResponse response =
                    Retries.call(client, Deadline.NEVER, () -> client.kv().txn(check));
            if (!response.getSucceeded()) {
                return;
            }
            revision = response.getHeader().getRevision();
        }
    }

    /**
     * Removes the key.
     *
     * @throws EtcdException if that fails and the lease is the caller's, so that the key stays until the caller ends the lease
     */
    void leave(Duration timeout) {
        if (ownsLease) {
            Leases.revoke(client, lease, timeout);
        } else if (!usedByAnother) {
            // Without a create revision, the put may or may not have been applied.
            TxnRequest request = TxnRequest.newBuilder()
                    .addAllCompare(createRevision == 0 ? List.of() : List.of(unchanged()))
                    .addSuccess(RequestOp.newBuilder()
                            .setRequestDeleteRange(
                                    DeleteRangeRequest.newBuilder().setKey(key)))
                    .build();
            Retries.cleanUp(client, timeout, limited -> limited.kv().txn(request));
        }
    }

    private LeaseLostException lost() {
        return new LeaseLostException(key.toStringUtf8());
    }
}

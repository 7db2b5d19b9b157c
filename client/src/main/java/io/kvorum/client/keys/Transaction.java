package io.kvorum.client.keys;

import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.ResponseHeader;
import io.kvorum.api.etcdserverpb.ResponseOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.FencedException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Builds an atomic transaction. If all conditions hold, the operations before {@link #otherwise()} run; if not, those after it. Not
 * thread-safe.
 *
 * <pre>{@code
 * keys.transaction().ifValue("state", "open").put("state", "closed").delete("owner").otherwise().get("state").commit();
 * }</pre>
 */
public final class Transaction<K, V> {
    private final Keys<K, V> keys;
    private final TxnRequest.Builder request = TxnRequest.newBuilder();
    private boolean inFailureBranch;
    private boolean withRequestId;

    /**
     * The outcome of a transaction.
     *
     * @param succeeded whether all conditions held
     * @param revision the store's revision after the transaction
     * @param entries the keys found by the reads of the branch that ran, in the order of those reads
     * @param deleted the number of keys that this branch deleted
     */
    public record Result<K, V>(boolean succeeded, long revision, List<Entry<K, V>> entries, long deleted) {}

    Transaction(Keys<K, V> keys) {
        this.keys = keys;
    }

    /** Requires that the key exists and has this value. */
    public Transaction<K, V> ifValue(K key, V value) {
        request.addCompare(compare(key, Compare.CompareTarget.VALUE).setValue(keys.encodeValue(value)));
        return this;
    }

    /** Requires that the key was last written at this revision; 0 requires that it does not exist. */
    public Transaction<K, V> ifModRevision(K key, long revision) {
        request.addCompare(compare(key, Compare.CompareTarget.MOD).setModRevision(revision));
        return this;
    }

    /** Requires that the key does not exist. */
    public Transaction<K, V> ifAbsent(K key) {
        return ifModRevision(key, 0);
    }

    /** Requires that the key exists. */
    public Transaction<K, V> ifPresent(K key) {
        request.addCompare(compare(key, Compare.CompareTarget.MOD)
                .setResult(Compare.CompareResult.GREATER)
                .setModRevision(0));
        return this;
    }

    void require(Compare.Builder condition) {
        request.addCompare(condition);
    }

    private Compare.Builder compare(K key, Compare.CompareTarget target) {
        if (inFailureBranch) {
            throw new IllegalStateException("conditions must come before otherwise()");
        }
        return Compare.newBuilder()
                .setKey(keys.encodeKey(key))
                .setTarget(target)
                .setResult(Compare.CompareResult.EQUAL);
    }

    /** Sets the value of a key. */
    public Transaction<K, V> put(K key, V value) {
        return add(RequestOp.newBuilder().setRequestPut(keys.putRequest(key, value)));
    }

    /** Deletes a key. */
    public Transaction<K, V> delete(K key) {
        return delete(keys.deleteRequest(key));
    }

    /** Deletes all keys with a prefix, which must not be empty. */
    public Transaction<K, V> deletePrefix(K prefix) {
        return delete(keys.deletePrefixRequest(prefix));
    }

    Transaction<K, V> delete(DeleteRangeRequest range) {
        return add(RequestOp.newBuilder().setRequestDeleteRange(range));
    }

    /** Reads a key into {@link Result#entries()}. */
    public Transaction<K, V> get(K key) {
        return add(RequestOp.newBuilder().setRequestRange(keys.getRequest(key)));
    }

    /** Reads all keys with a prefix into {@link Result#entries()}. */
    public Transaction<K, V> getPrefix(K prefix) {
        return add(RequestOp.newBuilder().setRequestRange(keys.prefix(prefix).range()));
    }

    /** Starts the branch that runs if a condition does not hold. */
    public Transaction<K, V> otherwise() {
        inFailureBranch = true;
        return this;
    }

    Transaction<K, V> add(RequestOp.Builder operation) {
        if (inFailureBranch) {
            request.addFailure(operation);
        } else {
            request.addSuccess(operation);
        }
        return this;
    }

    /** Gives each commit a new request ID, so that it is retried if its response is lost. Only Kvorum supports that. */
    public Transaction<K, V> withRequestId() {
        withRequestId = true;
        return this;
    }

    private EtcdClient client() {
        return withRequestId ? keys.client().called(UUID.randomUUID().toString()) : keys.client();
    }

    /**
     * Executes the transaction.
     *
     * @throws FencedException if the view is {@linkplain Keys#guardedBy guarded} and a fence does not hold; neither branch has run
     * @throws EtcdException if the request fails; {@link EtcdException#retry()} says whether it may have been applied
     */
    public Result<K, V> commit() {
        return outcome(client().kv().txn(fencedRequest()));
    }

    /** The asynchronous form of {@link #commit}. */
    public CompletableFuture<Result<K, V>> commitAsync() {
        return Futures.map(client().kv().txnAsync(fencedRequest()), this::outcome);
    }

    private TxnRequest fencedRequest() {
        return keys.fences().isEmpty()
                ? request.build()
                : TxnRequest.newBuilder()
                        .addAllCompare(keys.fences())
                        .addSuccess(RequestOp.newBuilder().setRequestTxn(request))
                        .build();
    }

    private Result<K, V> outcome(TxnResponse response) {
        if (keys.fences().isEmpty()) {
            return result(response, response.getHeader());
        }
        if (!response.getSucceeded()) {
            throw new FencedException(keys.fences().stream()
                    .map(fence -> fence.getKey().toStringUtf8())
                    .collect(Collectors.joining(" or ")));
        }
        return result(response.getResponses(0).getResponseTxn(), response.getHeader());
    }

    private Result<K, V> result(TxnResponse response, ResponseHeader header) {
        List<Entry<K, V>> entries = new ArrayList<>();
        long deleted = 0;
        for (ResponseOp operation : response.getResponsesList()) {
            operation.getResponseRange().getKvsList().forEach(stored -> entries.add(keys.decode(stored)));
            deleted += operation.getResponseDeleteRange().getDeleted();
        }
        return new Result<>(response.getSucceeded(), header.getRevision(), List.copyOf(entries), deleted);
    }
}

package io.kvorum.client.keys;

import static com.google.protobuf.ByteString.unsignedLexicographicalComparator;
import static io.kvorum.api.etcdserverpb.Compare.CompareTarget.MOD;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.ResponseOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.http2.Deadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of {@link Keys#update}. It reads all keys at one revision, and collects its writes until the function returns. Not
 * thread-safe.
 *
 * <p>The commit has a comparison for each key that was read and for each call of {@link #getPrefix}, and the server rejects more than its
 * {@code --max-txn-ops}, by default 128. A map that a read returns is a copy; if keys are arrays, it compares them by identity.
 */
public final class Update<K, V> {
    private static final long BACKOFF_MILLIS_MAX = 64;

    private final Keys<K, V> keys;
    private final Transaction<K, V> commit;
    private final TreeMap<ByteString, Optional<V>> values = new TreeMap<>(unsignedLexicographicalComparator());

    /** The last write of each key, because a transaction must not write a key twice. */
    private final Map<ByteString, RequestOp.Builder> writes = new LinkedHashMap<>();

    private long revision;
    private boolean finished;

    private Update(Keys<K, V> keys) {
        this.keys = keys;
        commit = keys.transaction().withRequestId();
    }

    static <K, V, T extends @Nullable Object> T run(Keys<K, V> keys, Function<Update<K, V>, T> function) {
        Deadline deadline = Deadline.in(keys.client().timeout());
        for (long backoff = 1; ; backoff = Math.min(2 * backoff, BACKOFF_MILLIS_MAX)) {
            Update<K, V> update = new Update<>(keys);
            try {
                T result = function.apply(update);
                update.writes.values().forEach(update.commit::add);
                if (update.writes.isEmpty() || update.commit.commit().succeeded()) {
                    return result;
                }
            } catch (EtcdException failure) {
                if (!failure.is(ErrorCode.COMPACTED)) {
                    throw failure;
                }
            } finally {
                update.finished = true;
            }
            if (deadline.passed()) {
                String text = "other clients kept changing the update's keys until its timeout; nothing was written";
                throw new EtcdException(StatusCode.ABORTED, text, Retry.SAFE, null);
            }
            Deadline.jittered(backoff).sleep();
        }
    }

    /** Returns the value that this update has written, or else the stored one, which must then be unchanged at the commit. */
    public Optional<V> get(K key) {
        return Optional.ofNullable(getAll(List.of(key)).get(key));
    }

    /** Like {@link #get} for several keys, in one request. Returns those that have a value, in the given order. */
    public Map<K, V> getAll(Collection<? extends K> wanted) {
        List<K> unread = new ArrayList<>(wanted);
        unread.removeIf(key -> values.containsKey(encode(key)));
        if (!unread.isEmpty()) {
            read(unread.stream().map(keys::getRequest).toList());
        }
        Map<K, V> found = new LinkedHashMap<>();
        for (K key : wanted) {
            if (values.putIfAbsent(encode(key), Optional.empty()) == null) {
                commit.ifAbsent(key);
            }
            values.getOrDefault(encode(key), Optional.empty()).ifPresent(value -> found.put(key, value));
        }
        return found;
    }

    /** Like {@link #getAll} for the keys with a prefix, in key order. At the commit, no such key may have been created or deleted either. */
    public Map<K, V> getPrefix(K prefix) {
        KeyPrefix range = new KeyPrefix(encode(prefix));
        read(List.of(range.range().build()));
        // This detects new keys. It cannot detect deletions, so each key has a comparison of its own too.
        Compare.Builder newest = modRevision(range.start(), revision + 1).setRangeEnd(range.end());
        commit.require(newest.setResult(Compare.CompareResult.LESS));
        Map<K, V> found = new LinkedHashMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(range.prefix()) && value.isPresent()) {
                found.put(keys.decodeKey(key), value.get());
            }
        });
        return found;
    }

    /** Adds the keys in these ranges to {@link #values}, unless they are known, and requires that they are unchanged at the commit. */
    private void read(List<RangeRequest> ranges) {
        TxnRequest.Builder request = TxnRequest.newBuilder();
        ranges.forEach(range ->
                request.addSuccessBuilder().setRequestRange(range.toBuilder().setRevision(revision)));
        TxnResponse response;
        try {
            response = keys.client().kv().txn(request.build());
        } catch (EtcdException failure) {
            throw failure.beforeWriting();
        }
        revision = revision == 0 ? response.getHeader().getRevision() : revision;
        for (ResponseOp found : response.getResponsesList()) {
            for (KeyValue stored : found.getResponseRange().getKvsList()) {
                values.computeIfAbsent(stored.getKey(), key -> {
                    commit.require(modRevision(key, stored.getModRevision()));
                    return Optional.of(keys.decode(stored)).map(Entry::value);
                });
            }
        }
    }

    private static Compare.Builder modRevision(ByteString key, long revision) {
        return Compare.newBuilder().setKey(key).setTarget(MOD).setModRevision(revision);
    }

    /** Sets the value of a key at the commit. */
    public void put(K key, V value) {
        writes.put(encode(key), RequestOp.newBuilder().setRequestPut(keys.putRequest(key, value)));
        values.put(encode(key), Optional.of(value));
    }

    /** Deletes a key at the commit. */
    public void delete(K key) {
        writes.put(encode(key), RequestOp.newBuilder().setRequestDeleteRange(keys.deleteRequest(key)));
        values.put(encode(key), Optional.empty());
    }

    private ByteString encode(K key) {
        if (finished) {
            throw new IllegalStateException("an update can be used only until its function returns");
        }
        return keys.encodeKey(key);
    }
}

package io.kvorum.benchmarks.endpoint;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.recording.Entry;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Follows the recorded leases and their keys. On the target they never expire, but are revoked where they expired in the recording. A
 * recording does not show grants that bypassed the proxy, so these are made up for when a call or an event reveals them. Not thread-safe.
 */
public final class Leases {
    private static final long TTL_SECONDS = TimeUnit.DAYS.toSeconds(365);

    /** A lease's time starts before the recorder sees the response. */
    private static final long SLACK_MICROS = 1_000_000;

    private final Map<ByteString, Long> byKey;
    private final Multiset<Long> keyCounts;

    /** The leases that the target has, with the earliest recorded time at which each can expire. */
    private final Map<Long, Long> deadlines = new HashMap<>();

    Leases(Set<Long> granted, Map<ByteString, Long> byKey) {
        this.byKey = new HashMap<>(byKey);
        keyCounts = HashMultiset.create(byKey.values());
        granted.forEach(this::add);
    }

    public static Message grant(long id) {
        return LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_SECONDS).build();
    }

    public static Message revocation(long id) {
        return LeaseRevokeRequest.newBuilder().setID(id).build();
    }

    /** Takes note of a recorded event that the target has repeated. */
    public void applied(Event event) {
        KeyValue kv = event.getKv();
        Long previous = kv.getLease() == 0 ? byKey.remove(kv.getKey()) : byKey.put(kv.getKey(), kv.getLease());
        keyCounts.remove(previous);
        keyCounts.add(kv.getLease(), kv.getLease() == 0 ? 0 : 1);
    }

    /** Takes the recorded response to a grant or a keep-alive. */
    public void renewed(Message response, long micros) {
        if (response instanceof LeaseGrantResponse grant) {
            deadlines.put(grant.getID(), micros + TimeUnit.SECONDS.toMicros(grant.getTTL()));
        } else if (response instanceof LeaseKeepAliveResponse renewal) {
            deadlines.replace(renewal.getID(), micros + TimeUnit.SECONDS.toMicros(renewal.getTTL()));
        }
    }

    /** Returns whether the target lacks the lease. The caller must then grant it. */
    public boolean add(long id) {
        return id != 0 && deadlines.putIfAbsent(id, 0L) == null;
    }

    /** Returns whether the target has the lease. The caller must then revoke it. */
    public boolean remove(long id) {
        return deadlines.remove(id) != null;
    }

    public Set<Long> granted() {
        return Set.copyOf(deadlines.keySet());
    }

    public boolean hasKeys(long id) {
        return keyCounts.contains(id);
    }

    /** Whether a lease may have expired at a recorded time. */
    public boolean isDue(long id, long micros) {
        return deadlines.getOrDefault(id, Long.MAX_VALUE) <= micros + SLACK_MICROS;
    }

    /** Returns the lease whose end would delete exactly the keys that a change deletes, or 0. */
    public long endedBy(Entry.Change change) {
        long id = byKey.getOrDefault(change.events().get(0).getKv().getKey(), 0L);
        Predicate<Event> deletesItsKey = event -> event.getType() == Event.EventType.DELETE
                && byKey.getOrDefault(event.getKv().getKey(), 0L) == id;
        return keyCounts.count(id) == change.events().size()
                        && change.events().stream().allMatch(deletesItsKey)
                ? id
                : 0;
    }
}

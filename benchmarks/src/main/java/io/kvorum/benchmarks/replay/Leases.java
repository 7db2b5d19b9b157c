package io.kvorum.benchmarks.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.recording.Entry;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Follows the recorded leases, to tell an expiry from other deletions. */
final class Leases {
    /** A lease's time starts before the recorder sees the response. */
    private static final long SLACK_MICROS = 1_000_000;

    private final Map<ByteString, Long> byKey = new HashMap<>();

    /** The leases that the target has, with the earliest recorded time at which each can expire. */
    private final Map<Long, Long> deadlines = new HashMap<>();

    /** Takes an entry of the starting state, or a change. */
    void observe(Entry entry) {
        if (entry instanceof Entry.Lease lease) {
            add(lease.id());
        } else if (entry instanceof Entry.Key key) {
            attach(key.keyValue());
            add(key.keyValue().getLease());
        } else if (entry instanceof Entry.Change change) {
            change.events().forEach(event -> attach(event.getKv()));
        }
    }

    private void attach(KeyValue kv) {
        if (kv.getLease() == 0) {
            byKey.remove(kv.getKey());
        } else {
            byKey.put(kv.getKey(), kv.getLease());
        }
    }

    /** Takes the response to a grant or a keep-alive. */
    void renewed(Message response, long micros) {
        if (response instanceof LeaseGrantResponse grant) {
            deadlines.put(grant.getID(), micros + TimeUnit.SECONDS.toMicros(grant.getTTL()));
        } else if (response instanceof LeaseKeepAliveResponse renewal) {
            deadlines.replace(renewal.getID(), micros + TimeUnit.SECONDS.toMicros(renewal.getTTL()));
        }
    }

    /** Returns whether the lease is new. */
    boolean add(long lease) {
        return lease != 0 && deadlines.putIfAbsent(lease, 0L) == null;
    }

    /** Returns the lease whose expiry explains a change, and forgets it; otherwise 0. A change without a time is never an expiry. */
    long removeExpired(Entry.Change change) {
        long lease = byKey.getOrDefault(change.events().get(0).getKv().getKey(), 0L);
        boolean expired = change.micros() > 0
                && deadlines.getOrDefault(lease, Long.MAX_VALUE) <= change.micros() + SLACK_MICROS
                && change.events().stream()
                        .allMatch(event -> event.getType() == Event.EventType.DELETE
                                && byKey.getOrDefault(event.getKv().getKey(), 0L) == lease);
        return expired && deadlines.remove(lease) != null ? lease : 0;
    }
}

package io.kvorum.engine.lease;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The expired leases that wait for their revocation. Lease lane only.
 *
 * <p>Leases with the same TTL that became due in the same second form a group, and the groups take turns. So a crashed client's lock does
 * not wait for a mass expiry to finish. Leases for which a renewal waits go first, because they hold up its stream's responses (R124, R125).
 *
 * <p>The leases that do not fit in their groups share one {@link LeaseSweep}, which takes its turn like a group.
 */
final class ExpiryQueue {
    private record Group(long dueSecond, long ttlSeconds) {}

    private static final int GROUP_LEASES_MAX = 1_024;
    private static final Group OVERFLOW = new Group(-1, -1);

    private final Map<Group, Queue<TimedLease>> groups = new HashMap<>();
    private final ArrayDeque<Group> turns = new ArrayDeque<>();
    private final ArrayDeque<TimedLease> awaited = new ArrayDeque<>();
    private int size;

    void add(TimedLease lease, long dueNanos) {
        Group group = new Group(TimeUnit.NANOSECONDS.toSeconds(dueNanos), lease.lifetimeSeconds());
        Queue<TimedLease> leases = groups.get(group);
        if (leases != null && leases.size() >= GROUP_LEASES_MAX) {
            group = OVERFLOW;
            leases = groups.get(group);
        }
        if (leases == null) {
            leases = group.equals(OVERFLOW) ? new LeaseSweep() : new ArrayDeque<>(1);
            groups.put(group, leases);
            turns.add(group);
        }
        leases.add(lease);
        lease.setQueued(true);
        size++;
    }

    /** Moves a lease to the front, if it is in this queue. */
    void expedite(TimedLease lease) {
        if (lease.isQueued()) {
            awaited.add(lease);
        }
    }

    /** The next lease that still exists, or null. */
    @Nullable
    TimedLease poll() {
        while (!turns.isEmpty()) {
            TimedLease lease = awaited.isEmpty() ? nextInTurn() : awaited.remove();
            // An expedited lease appears twice.
            if (lease.isQueued()) {
                lease.setQueued(false);
                size--;
                if (!lease.revoked()) {
                    return lease;
                }
            }
        }
        awaited.clear();
        return null;
    }

    private TimedLease nextInTurn() {
        Group group = turns.remove();
        Queue<TimedLease> leases = groups.get(group);
        TimedLease lease = leases.remove();
        if (leases.isEmpty()) {
            groups.remove(group);
        } else {
            turns.add(group);
        }
        return lease;
    }

    int size() {
        return size;
    }

    void clear() {
        groups.values().forEach(leases -> leases.forEach(lease -> lease.setQueued(false)));
        groups.clear();
        turns.clear();
        awaited.clear();
        size = 0;
    }
}

package io.kvorum.e2e.stress;

import io.grpc.Status;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;

/** The clients' requests and responses, and the run's measurements. Thread-safe. */
final class Records {
    /** Consecutive keys that a request put or deleted. A deletion with an unknown outcome has the highest revision. */
    record Change(int first, int count, long revision) {}

    /** A watcher that had all events up to {@code previous} got something other than the next revision. */
    record WatchGap(long previous, String instead, long compactRevision) {}

    /** A client held a lock or an election from the response until just before the release, by {@link System#nanoTime}. */
    record Tenure(String name, long lease, long from, long until) {}

    /** The modest client's call failed at a healthy member, after it had been tried for so long with a healthy majority. */
    record Setback(String call, String member, Status status, long seconds) {}

    final AtomicLong putsSent = new AtomicLong();
    final AtomicLong putsAcknowledged = new AtomicLong();
    final Queue<Change> writes = new ConcurrentLinkedQueue<>();
    final Queue<Change> deletions = new ConcurrentLinkedQueue<>();
    final Queue<WatchGap> watchGaps = new ConcurrentLinkedQueue<>();
    final Queue<Tenure> tenures = new ConcurrentLinkedQueue<>();
    final Queue<Setback> setbacks = new ConcurrentLinkedQueue<>();
    final Queue<String> diary = new ConcurrentLinkedQueue<>();
    final Set<Limit> reached = new ConcurrentSkipListSet<>();
    final Set<String> lacking = new ConcurrentSkipListSet<>();
    /** How often the steps of each kind of client had each status. */
    final Map<String, Integer> outcomes = new ConcurrentSkipListMap<>();
    /** For each revision, the numbers of events that its writer and the watchers have reported. */
    final Map<Long, Set<Integer>> eventCounts = new ConcurrentSkipListMap<>();

    void countEvents(long revision, int events) {
        eventCounts
                .computeIfAbsent(revision, absent -> new ConcurrentSkipListSet<>())
                .add(events);
    }
}

package io.kvorum.engine.lease;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * The leader's list of deadlines and what follows from them. Lease lane only.
 *
 * <p>The heap holds for each lease a time at which to look at it again: its deadline when it was last looked at. Renewals
 * leave the heap alone. Revoked leases stay until they are half of it.
 */
final class LeaseDeadlines {
    /** Between two looks for expired leases (R133). */
    static final Duration SCAN_INTERVAL = Duration.ofMillis(500);

    /** A scan yields after this many leases, because the lane may share its thread with consensus. */
    private static final int SLICE_LEASES = 2_048;

    /** The pause leaves the thread to writes, which need several turns of other lanes to complete. */
    private static final Duration SLICE_PAUSE = Duration.ofMillis(1);

    private static final int CLEANED_FROM = 1_024;

    private static final Comparator<TimedLease> SOONEST_FIRST =
            Comparator.comparingLong(TimedLease::checkAt).thenComparingLong(TimedLease::id);

    private final NodeRuntime runtime;
    private final Lane lane;
    private final LeaseTime leaseTime;
    private final long electionTimeout;
    private final ExpiryRate rate;
    private final ElectionGrace grace;
    private final Revocations revocations;
    private final LeaseCheckpoints checkpoints;
    private final Metrics.Counter expiredLeases;

    /** Every lease, in the order of grants, and revoked ones not yet cleaned away. */
    private final List<TimedLease> leases = new ArrayList<>();

    private final PriorityQueue<TimedLease> heap = new PriorityQueue<>(SOONEST_FIRST);
    private long term;
    private long endedSinceCleaning;
    private boolean scanScheduled;
    private boolean sliceScheduled;
    private long scanTime;

    LeaseDeadlines(
            NodeRuntime runtime,
            Lane lane,
            LeaseTime leaseTime,
            Duration electionTimeout,
            ExpiryRate rate,
            ElectionGrace grace,
            Revocations revocations,
            LeaseCheckpoints checkpoints) {
        this.runtime = runtime;
        this.lane = lane;
        this.leaseTime = leaseTime;
        this.electionTimeout = electionTimeout.toNanos();
        this.rate = rate;
        this.grace = grace;
        this.revocations = revocations;
        this.checkpoints = checkpoints;
        this.expiredLeases = runtime.metrics()
                .counter(
                        "etcd_debugging_server_lease_expired_total",
                        "Leases whose TTL ran out while this member was the leader.");
    }

    void add(TimedLease record) {
        leases.add(record);
        if (term != 0 && !record.revoked()) {
            // Without a deadline if it was granted before this member led: then the first look gives it one.
            watch(record, Math.max(record.deadline(), 0));
            checkpoints.add(record, leaseTime.now());
        }
    }

    void countEnded(int count) {
        endedSinceCleaning += count;
        if (endedSinceCleaning > CLEANED_FROM && endedSinceCleaning > leases.size() / 2) {
            leases.removeIf(TimedLease::revoked);
            heap.removeIf(TimedLease::revoked);
            endedSinceCleaning = 0;
        }
    }

    void lead(long leadingTerm) {
        term = leadingTerm;
        leaseTime.restart();
        List<TimedLease> living = new ArrayList<>(leases.size());
        long time = leaseTime.now();
        scanTime = time; // for a slice that is still scheduled
        grace.begin(runtime.clock().nanoseconds(), time);
        revocations.reset(leadingTerm);
        for (TimedLease record : leases) {
            if (!record.revoked()) {
                record.await(fullDeadline(record, time));
                living.add(record);
            }
        }
        // Not by ID too: most leases share a few TTLs, so this sort takes nearly linear time.
        living.sort(Comparator.comparingLong(TimedLease::checkAt));
        if (living.size() >= rate.spreadFrom()) {
            spread(living);
        }
        heap.clear();
        for (TimedLease record : living) {
            extend(record, record.checkAt());
            heap.add(record);
            checkpoints.add(record, time);
        }
        scheduleScan();
    }

    /** Each lease's spread deadline is at least a second after that of the lease 750 places before it, at etcd's rate (R132). */
    private void spread(List<TimedLease> soonestFirst) {
        long[] earliest = new long[rate.spreadPerSecond()];
        for (int i = 0; i < soonestFirst.size(); i++) {
            TimedLease record = soonestFirst.get(i);
            long spread = Math.max(record.checkAt(), earliest[i % earliest.length]);
            earliest[i % earliest.length] = LeaseClock.saturatedSum(spread, LeaseClock.nanoseconds(1));
            if (rate.isFixed()) {
                record.await(spread);
            } else {
                record.beginGrace(spread);
            }
        }
    }

    private long fullDeadline(TimedLease record, long time) {
        long seconds = record.remainingSeconds() > 0 ? record.remainingSeconds() : record.lifetimeSeconds();
        return LeaseClock.saturatedSum(time, LeaseClock.saturatedSum(LeaseClock.nanoseconds(seconds), electionTimeout));
    }

    /** Sets a deadline, but never shortens one that a renewal set meanwhile, nor keeps a claim of an earlier term. */
    private static void extend(TimedLease record, long deadline) {
        long present = record.deadline();
        while (present < deadline && !record.moveDeadline(present, deadline)) {
            present = record.deadline();
        }
    }

    void follow() {
        term = 0;
        heap.clear();
        revocations.reset(0);
        checkpoints.clear();
        for (TimedLease record : leases) {
            record.forget();
            record.dropDeadline();
            record.endCheckpoint();
        }
    }

    private void watch(TimedLease record, long time) {
        if (!record.awaited()) {
            record.await(time);
            heap.add(record);
        }
    }

    private void scheduleScan() {
        if (!scanScheduled) {
            scanScheduled = true;
            runtime.schedule(lane, SCAN_INTERVAL, this::scan);
        }
    }

    private void scan() {
        scanScheduled = false;
        if (term == 0) {
            return;
        }
        scheduleScan();
        if (heap.isEmpty()) {
            leaseTime.onAvailable(); // without leases, there is no need to ask the quorum
        } else {
            leaseTime.probe();
        }
        scanTime = leaseTime.now();
        grace.onScan(scanTime);
        revocations.onScan();
        checkpoints.proposeDue(scanTime, term);
        scanSlice();
    }

    private void scanSlice() {
        for (int left = SLICE_LEASES; left > 0 && hasDueLease(); left--) {
            TimedLease record = heap.poll();
            record.forget();
            if (record.deadline() == TimedLease.NONE) {
                extend(record, fullDeadline(record, scanTime));
            }
            if (!record.revoked() && !claimIfExpired(record, scanTime)) {
                watch(record, end(record, record.deadline()));
            }
        }
        proposeExpired();
        if (hasDueLease() && !sliceScheduled) {
            sliceScheduled = true;
            runtime.schedule(lane, SLICE_PAUSE, () -> {
                sliceScheduled = false;
                scanSlice();
            });
        }
    }

    private boolean hasDueLease() {
        return !heap.isEmpty() && heap.peek().checkAt() <= scanTime;
    }

    private long end(TimedLease record, long deadline) {
        long spread = record.spreadDeadline();
        // Until the deadline, the lease stays in the heap under it. A renewal then costs it no time in the grace.
        return spread == TimedLease.NONE || deadline > scanTime ? deadline : grace.end(deadline, spread);
    }

    /** Returns whether the lease is claimed now. */
    private boolean claimIfExpired(TimedLease record, long time) {
        long deadline = record.deadline();
        if (deadline >= 0 && end(record, deadline) <= time && record.moveDeadline(deadline, TimedLease.CLAIMED)) {
            expiredLeases.increment();
            revocations.queue().add(record, deadline);
        }
        return record.deadline() == TimedLease.CLAIMED;
    }

    /** A renewal waits for the revocation of this lease (R125). */
    void expedite(TimedLease record) {
        if (term == 0 || record.revoked()) {
            return;
        }
        if (record.spreadDeadline() == TimedLease.NONE) {
            claimIfExpired(record, leaseTime.now());
        }
        revocations.queue().expedite(record);
    }

    void proposeExpired() {
        revocations.advance();
    }
}

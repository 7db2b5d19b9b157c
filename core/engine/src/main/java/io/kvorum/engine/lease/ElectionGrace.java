package io.kvorum.engine.lease;

import java.time.Duration;

/**
 * How long a new leader waits beyond the deadline of a lease that has not been renewed since the election (R132). Thread-safe.
 *
 * <p>etcd spreads such deadlines at a fixed rate, which protects clients that reconnect slowly, but keeps a million abandoned leases for
 * 22 minutes. Here a lease gets that time only while clients may still be reconnecting. The evidence is the length of the outage, and
 * <i>late renewals</i>: first renewals that arrive after the lease's deadline.
 */
final class ElectionGrace {
    /** The wait after a deadline and after each late renewal. etcd's clients need about this long to leave a frozen member. */
    static final Duration QUIET = Duration.ofSeconds(30);

    /** gRPC's reconnect backoff stays below the length of the outage, and at most 120 s plus a jitter of 20%. */
    static final Duration BACKOFF_MAX = Duration.ofSeconds(150);

    /** This many late renewals in one scan suggest that more are waiting in queues that this member cannot see. */
    static final int BACKLOG_RENEWALS = 50;

    /** The wait for such a backlog. Each lease gets it once, so that a backlog shows before the first lease expires. */
    private static final long BACKLOG_NANOS = 2 * LeaseDeadlines.SCAN_INTERVAL.toNanos();

    // On the monotonic clock
    private long outageStart;
    private long backoffEnd;
    private boolean leaderKnown;

    // In lease time
    private long reconnectingUntil;
    private long backlogUntil;
    private int lateRenewals;

    /** A member that starts cannot know how long the cluster was down, so it assumes the longest backoff. */
    ElectionGrace(long clockNanos) {
        outageStart = clockNanos - BACKOFF_MAX.toNanos();
        backoffEnd = clockNanos;
    }

    synchronized void onLeaderKnown(boolean known, long clockNanos) {
        if (known && !leaderKnown) {
            long backoff = Math.min(clockNanos - outageStart, BACKOFF_MAX.toNanos());
            backoffEnd = clockNanos + Math.max(backoff, backoffEnd - clockNanos);
        } else if (!known && leaderKnown) {
            outageStart = clockNanos;
        }
        leaderKnown = known;
    }

    /** This member has become the leader. */
    synchronized void begin(long clockNanos, long leaseNanos) {
        onLeaderKnown(true, clockNanos);
        reconnectingUntil = leaseNanos + Math.max(0, backoffEnd - clockNanos);
        backlogUntil = 0;
        lateRenewals = 0;
    }

    synchronized void onLateRenewal() {
        lateRenewals++;
    }

    synchronized void onScan(long leaseNanos) {
        if (lateRenewals > 0) {
            reconnectingUntil = Math.max(reconnectingUntil, leaseNanos + QUIET.toNanos());
        }
        if (lateRenewals >= BACKLOG_RENEWALS) {
            backlogUntil = leaseNanos + BACKLOG_NANOS;
        }
        lateRenewals = 0;
    }

    /**
     * When a lease expires unless more late renewals arrive, in lease time.
     *
     * @param spreadDeadline the deadline that etcd would have given it
     */
    synchronized long end(long deadline, long spreadDeadline) {
        long quiet = Math.max(reconnectingUntil, LeaseClock.saturatedSum(deadline, QUIET.toNanos()));
        return Math.max(backlogUntil, Math.min(quiet, LeaseClock.saturatedSum(spreadDeadline, BACKLOG_NANOS)));
    }
}

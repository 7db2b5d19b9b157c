package io.kvorum.engine.lease;

import io.kvorum.engine.component.Component;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.state.lease.LeaseObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * When leases end. Only a leader knows (R131): {@link #onLeading} gives every lease a deadline, {@link #onFollowing} drops them.
 *
 * <p>A renewal reads the {@link LeaseTime}, is one compare-and-swap on the caller's thread and wakes nobody; the lease lane meets the new deadline when
 * the old one has passed. Expiry claims a lease by the same operation, so of a renewal and an expiry exactly one wins.
 *
 * <p>Bounds: one entry per lease; one waiter per stream of renewals.
 */
public final class LeaseClock implements LeaseObserver<TimedLease>, Component {
    /** Nothing but signals and timers goes through the lane. */
    private static final int LANE_CAPACITY = 1_024;

    /** What became of a renewal. */
    enum Renewal {
        DONE,
        /** The lease ran out; its revocation is on its way or will be. */
        EXPIRED,
        NOT_LEADING
    }

    private final Clock clock;
    private final LeaseTime time;
    private final ElectionGrace grace;
    private final Lane lane;
    private final Signal news;
    private final LeaseDeadlines deadlines;
    private final Metrics.Counter renewed;

    private final ConcurrentLinkedQueue<TimedLease> granted = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<EndWaiter> arrivingWaiters = new ConcurrentLinkedQueue<>();
    private final AtomicInteger ended = new AtomicInteger();

    /** The term in which this member leads, or 0. */
    private volatile long term;

    /** Whether somebody waits for the end of a lease, so that each end must wake the lane. */
    private volatile boolean endAwaited;

    /** Lease lane only. */
    private final List<EndWaiter> waiters = new ArrayList<>();

    private long lanesTerm;

    /**
     * Makes a clock that does not lead.
     *
     * @param electionTimeout added to every deadline at a change of leader (R131)
     * @param requestTimeout after which a revocation that was not applied is proposed again (R133)
     * @param checkpoints {@link CheckpointProposer#NONE} if new leaders are to begin anew (R137)
     */
    public LeaseClock(
            NodeRuntime runtime,
            Duration electionTimeout,
            Duration requestTimeout,
            ExpiryRate rate,
            ExpiryProposer proposer,
            CheckpointProposer checkpoints) {
        this.clock = runtime.clock();
        this.time = new LeaseTime(clock);
        this.grace = new ElectionGrace(clock.nanoseconds());
        this.lane = runtime.lane("lease", LANE_CAPACITY, LaneKind.UPKEEP);
        this.news = lane.signal(this::work);
        this.deadlines = new LeaseDeadlines(
                runtime,
                lane,
                time,
                electionTimeout,
                rate,
                grace,
                new Revocations(runtime, lane, time, requestTimeout, rate, proposer),
                new LeaseCheckpoints(checkpoints));
        this.renewed = runtime.metrics()
                .counter(
                        "etcd_debugging_lease_renewed_total", "Lease renewals that this member handled as the leader.");
    }

    /** From now on, time in which the authority permits no renewals does not count against leases. */
    public void useAuthority(LeaseAuthority authority) {
        time.useAuthority(authority);
    }

    @Override
    public void onLeaderChanged(Optional<MemberId> leader) {
        grace.onLeaderKnown(leader.isPresent(), clock.nanoseconds());
    }

    @Override
    public void onLeading(long leadingTerm) {
        term = leadingTerm;
        news.raise();
    }

    @Override
    public void onFollowing() {
        term = 0;
        news.raise();
    }

    @Override
    public void close() {
        onFollowing();
    }

    @Override
    public TimedLease create(long id, long lifetimeSeconds, long remainingSeconds) {
        return new TimedLease(id, lifetimeSeconds, remainingSeconds);
    }

    @Override
    public void granted(TimedLease record) {
        if (term != 0) {
            record.moveDeadline(TimedLease.NONE, saturatedSum(now(), nanoseconds(record.lifetimeSeconds())));
        }
        granted.add(record);
    }

    @Override
    public void ended(int count) {
        ended.addAndGet(count);
        if (endAwaited || term != 0) {
            news.raise();
        }
    }

    @Override
    public void published() {
        if (!granted.isEmpty()) {
            news.raise();
        }
    }

    /** The lane of the leases' timers, which does not depend on the apply lane. */
    public Lane lane() {
        return lane;
    }

    /** Gives a lease its full lifetime again, if it still lives. Any thread. */
    Renewal renew(TimedLease record) {
        while (term != 0) {
            long now = now();
            boolean inGrace = record.spreadDeadline() != TimedLease.NONE;
            long deadline = record.deadline();
            boolean late = deadline != TimedLease.NONE && deadline <= now;
            if (deadline == TimedLease.CLAIMED || late && !inGrace || record.revoked()) {
                return Renewal.EXPIRED;
            }
            if (record.moveDeadline(deadline, saturatedSum(now, nanoseconds(record.lifetimeSeconds())))) {
                if (inGrace) {
                    record.endGrace();
                }
                if (late) {
                    grace.onLateRenewal();
                }
                renewed.increment();
                return Renewal.DONE;
            }
        }
        return Renewal.NOT_LEADING;
    }

    /**
     * Runs {@code then} once the lease was revoked, or this member stopped leading (R125). Any thread; {@code then} runs on
     * the lease lane.
     */
    void awaitEnd(TimedLease record, Runnable then) {
        arrivingWaiters.add(new EndWaiter(record, then));
        endAwaited = true;
        news.raise();
    }

    /** Whole seconds until the deadline, rounded down, at least 0 (R130). Any thread. */
    long secondsLeft(TimedLease record) {
        long deadline = record.deadline();
        if (deadline == TimedLease.NONE) {
            return record.lifetimeSeconds();
        }
        return deadline == TimedLease.CLAIMED ? 0 : Math.max(0, deadline - now()) / TimeUnit.SECONDS.toNanos(1);
    }

    private void work() {
        for (TimedLease record = granted.poll(); record != null; record = granted.poll()) {
            deadlines.add(record);
        }
        deadlines.countEnded(ended.getAndSet(0));
        long wanted = term;
        if (wanted != lanesTerm) {
            if (lanesTerm != 0) {
                deadlines.follow();
            }
            if (wanted != 0) {
                deadlines.lead(wanted);
            }
            lanesTerm = wanted;
        }
        releaseWaiters();
        deadlines.proposeExpired();
    }

    private void releaseWaiters() {
        for (EndWaiter waiter = arrivingWaiters.poll(); waiter != null; waiter = arrivingWaiters.poll()) {
            waiters.add(waiter);
            deadlines.expedite(waiter.record);
        }
        if (waiters.isEmpty()) {
            return;
        }
        List<EndWaiter> released = new ArrayList<>();
        waiters.removeIf(waiter -> {
            boolean over = lanesTerm == 0 || waiter.record.revoked();
            if (over) {
                released.add(waiter);
            }
            return over;
        });
        // A waiter that arrives right now raises the signal after it set the mark, so it is not forgotten.
        endAwaited = !waiters.isEmpty() || !arrivingWaiters.isEmpty();
        released.forEach(waiter -> waiter.then.run());
    }

    private long now() {
        return time.now();
    }

    static long nanoseconds(long seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    /** The longest lifetime is close to what a long can hold. */
    static long saturatedSum(long time, long duration) {
        long sum = time + duration;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }

    /** One who waits for the end of a lease. */
    private record EndWaiter(TimedLease record, Runnable then) {}
}

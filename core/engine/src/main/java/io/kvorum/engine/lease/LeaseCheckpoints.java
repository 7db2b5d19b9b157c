package io.kvorum.engine.lease;

import io.kvorum.api.etcdserverpb.LeaseCheckpoint;
import io.kvorum.api.etcdserverpb.LeaseCheckpointRequest;
import java.time.Duration;
import java.util.ArrayDeque;

/**
 * Has the leader write down, every five minutes, how much time each long lease has left, so that a new leader does not begin
 * anew (R137). Lease lane only.
 *
 * <p>Bound: one place for each lease that is longer than the interval.
 */
final class LeaseCheckpoints {
    /** Between two notes of a lease; shorter leases have none. */
    static final Duration INTERVAL = Duration.ofMinutes(5);

    /** Leases in one command. */
    static final int COMMAND_LEASES_MAX = 1_000;

    private final CheckpointProposer proposer;

    /** All wait for the same time, so that the first is the next. */
    private final ArrayDeque<Place> places = new ArrayDeque<>();

    private record Place(TimedLease record, long at) {}

    LeaseCheckpoints(CheckpointProposer proposer) {
        this.proposer = proposer;
    }

    /** This member leads, and a lease has begun or is there. */
    void add(TimedLease record, long now) {
        if (proposer != CheckpointProposer.NONE && record.lifetimeSeconds() > INTERVAL.toSeconds()) {
            places.add(new Place(record, now + INTERVAL.toNanos()));
        }
    }

    /** This member does not lead any more. */
    void clear() {
        places.clear();
    }

    /** Proposes what is due, up to one command. */
    void proposeDue(long now, long term) {
        LeaseCheckpointRequest.Builder due = LeaseCheckpointRequest.newBuilder();
        while (!places.isEmpty() && places.peek().at() <= now && due.getCheckpointsCount() < COMMAND_LEASES_MAX) {
            TimedLease record = places.poll().record();
            if (!record.revoked()) {
                add(record, now);
                note(record, now, due);
            }
        }
        if (due.getCheckpointsCount() > 0) {
            proposer.propose(due.build(), term);
        }
    }

    private static void note(TimedLease record, long now, LeaseCheckpointRequest.Builder due) {
        // Marked before the deadline is read: a renewal that this look misses sees the mark, and undoes the checkpoint.
        record.beginCheckpoint();
        long second = LeaseClock.nanoseconds(1);
        long left = Math.floorDiv(record.deadline() - now + second - 1, second);
        if (left > 0 && left < record.lifetimeSeconds()) {
            due.addCheckpoints(LeaseCheckpoint.newBuilder().setID(record.id()).setRemainingTTL(left));
        } else {
            record.endCheckpoint();
        }
    }
}

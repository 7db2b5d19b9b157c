package io.kvorum.client;

import io.kvorum.client.EndpointHealth.State;
import io.kvorum.client.Member.Traffic;
import io.kvorum.client.http2.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Chooses the member for each attempt. No attempt waits for a connection or goes to a doubtful member while another is ready. Thread-safe.
 *
 * <p>An attempt goes to an endpoint in the best state available: ready (connected, and no failure since its last success), unconnected, unfit (it
 * responds, but is a learner, has no leader, lags or has an alarm), and down. While one is ready, the others are connected in the background. Otherwise
 * one more endpoint is tried every 250 ms, and the first that connects is used.
 */
final class MemberChoice {
    private final Members members;
    private final boolean balanced;
    private final Duration slowThreshold;
    private final AtomicInteger next = new AtomicInteger();

    MemberChoice(Members members, Settings settings) {
        this.members = members;
        balanced = settings.balanced();
        slowThreshold = settings.slowThreshold();
    }

    /** The member that is tried first while none is connected. */
    Member first() {
        return at(members.inUse(), next.get());
    }

    /** @param since the {@link System#nanoTime} at which the attempt began */
    Choice<Member> begin(Traffic traffic, long since, Deadline deadline, Attempts attempts) {
        List<Member> all = attempts.members();
        boolean rotates = balanced && traffic == Traffic.CALLS;
        int start = rotates ? next.getAndIncrement() : next.get();
        List<Member> allowed = new ArrayList<>(all.size());
        List<Member> untried = new ArrayList<>(all.size());
        for (int i = 0; i < all.size(); i++) {
            Member member = at(all, start + i);
            member.probeIfDue();
            if (attempts.allows(member)) {
                allowed.add(member);
            }
            if (attempts.isUntried(member)) {
                untried.add(member);
            }
        }
        if (rotates && at(all, start).state(traffic) == State.UNCONNECTED) {
            at(all, start).connectSoon(traffic);
        }
        // A member can pass its probe and still fail this call, so the others come first.
        return new Choice<>(untried, allowed, traffic, since, deadline, slowThreshold, members.connectLimit);
    }

    /** Without balancing, later calls stay at the member in this position. */
    void chosen(int position) {
        if (!balanced) {
            next.set(position);
        }
    }

    private static Member at(List<Member> all, int position) {
        return all.get(Math.floorMod(position, all.size()));
    }
}

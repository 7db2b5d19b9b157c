package io.kvorum.client;

import io.kvorum.client.Member.State;
import io.kvorum.client.Member.Traffic;
import io.kvorum.client.http2.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Chooses the member for each attempt. No attempt waits for a connection or goes to a doubtful member while another is ready. Thread-safe. */
final class MemberChoice {
    /** If no member is ready, a connection to one more is started at this interval. */
    private static final Duration STAGGER = Duration.ofMillis(250);

    private final Members members;
    private final List<Member> all;
    private final boolean balanced;
    private final AtomicInteger next = new AtomicInteger();

    MemberChoice(Members members, List<Member> all, boolean balanced) {
        this.members = members;
        this.all = all;
        this.balanced = balanced;
    }

    /** The member that is tried first while none is connected. */
    Member first() {
        return at(next.get());
    }

    /**
     * @param since the {@link System#nanoTime} at which the attempt began
     * @param everyMember whether consecutive attempts must reach every member, even one that is down while others only have no leader
     */
    Member choose(Traffic traffic, long since, Deadline deadline, boolean everyMember) {
        if (all.size() == 1) {
            return all.get(0);
        }
        boolean rotates = balanced && traffic == Traffic.CALLS;
        int start = rotates ? next.getAndIncrement() : next.get();
        for (Member member : all) {
            member.probeIfDue();
        }
        int ready = find(start, traffic, State.READY);
        if (ready >= 0 && rotates && at(start).state(traffic) == State.UNCONNECTED) {
            at(start).pool(traffic).connectSoon();
        }
        Member chosen = ready >= 0 ? all.get(ready) : awaitConnection(start, traffic, since, deadline);
        chosen = chosen == null ? leastBad(traffic, everyMember) : chosen;
        if (!balanced) {
            next.set(all.indexOf(chosen));
        }
        return chosen;
    }

    /** Returns the first member that becomes ready, or whose connection attempt fails; null if all are unfit or down. */
    private @Nullable Member awaitConnection(int start, Traffic traffic, long since, Deadline deadline) {
        List<Member> started = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Member candidate = at(start + i);
            if (candidate.state(traffic) == State.UNCONNECTED) {
                started.add(candidate);
                candidate.pool(traffic).connectSoon();
                Member settled = awaitOutcome(started, traffic, since, deadline.orIn(STAGGER));
                if (settled != null) {
                    return settled;
                }
            }
        }
        if (started.isEmpty()) {
            return null;
        }
        Member settled = awaitOutcome(started, traffic, since, deadline.orIn(members.connectLimit()));
        return settled == null ? started.get(0) : settled;
    }

    private @Nullable Member awaitOutcome(List<Member> started, Traffic traffic, long since, Deadline deadline) {
        while (true) {
            long seen = members.changes();
            int ready = find(0, traffic, State.READY);
            if (ready >= 0) {
                return all.get(ready);
            }
            for (Member member : started) {
                if (member.pool(traffic).hasFailedSince(since)) {
                    return member;
                }
            }
            if (!members.awaitChange(seen, deadline)) {
                return null;
            }
        }
    }

    /** The member whose failure is oldest. */
    private Member leastBad(Traffic traffic, boolean everyMember) {
        Member best = all.get(0);
        for (Member member : all) {
            int order = everyMember ? 0 : member.state(traffic).compareTo(best.state(traffic));
            if (order < 0 || order == 0 && member.failedAt() - best.failedAt() < 0) {
                best = member;
            }
        }
        return best;
    }

    /** The position of the first member in this state, searching from {@code start}; -1 if there is none. */
    private int find(int start, Traffic traffic, State state) {
        for (int i = 0; i < all.size(); i++) {
            if (at(start + i).state(traffic) == state) {
                return Math.floorMod(start + i, all.size());
            }
        }
        return -1;
    }

    private Member at(int position) {
        return all.get(Math.floorMod(position, all.size()));
    }
}

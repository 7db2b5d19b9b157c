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
    /** If no member is ready, those that have failed are probed at this interval. Also limits the wait for probes. */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(250);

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

    /** @param since the {@link System#nanoTime} at which the attempt began */
    Member choose(Traffic traffic, long since, Deadline deadline, Attempts attempts) {
        if (all.size() == 1) {
            return all.get(0);
        }
        boolean rotates = balanced && traffic == Traffic.CALLS;
        int start = rotates ? next.getAndIncrement() : next.get();
        List<Member> allowed = new ArrayList<>(all.size());
        List<Member> untried = new ArrayList<>(all.size());
        for (int i = 0; i < all.size(); i++) {
            Member member = at(start + i);
            member.probeIfDue();
            if (attempts.allows(member)) {
                allowed.add(member);
            }
            if (attempts.isUntried(member)) {
                untried.add(member);
            }
        }
        // A member can pass its probe and still fail this call, so the others come first.
        Member chosen = new Choice(members, untried, traffic, since, deadline).readySoon();
        if (chosen == null) {
            chosen = new Choice(members, allowed, traffic, since, deadline).awaitBest();
        } else if (rotates && at(start).state(traffic) == State.UNCONNECTED) {
            at(start).pool(traffic).connectSoon();
        }
        if (!balanced) {
            next.set(all.indexOf(chosen));
        }
        return chosen;
    }

    /** @param candidates in order of preference */
    private record Choice(Members members, List<Member> candidates, Traffic traffic, long since, Deadline deadline) {
        private @Nullable Member ready() {
            for (Member member : candidates) {
                if (member.state(traffic) == State.READY) {
                    return member;
                }
            }
            return null;
        }

        /** A member that is ready, or else the first whose new connection attempt ends in time. */
        @Nullable
        Member readySoon() {
            Member chosen = ready();
            List<Member> started = new ArrayList<>();
            for (int i = 0; chosen == null && i < candidates.size(); i++) {
                Member candidate = candidates.get(i);
                if (candidate.state(traffic) == State.UNCONNECTED) {
                    started.add(candidate);
                    candidate.pool(traffic).connectSoon();
                    chosen = awaitConnection(started, members.slowThreshold());
                }
            }
            return chosen == null ? ready() : chosen;
        }

        /** Waits for the connection attempts that are running, or else connects to the least bad member. */
        Member awaitBest() {
            probeFailed();
            List<Member> started = new ArrayList<>();
            for (Member candidate : candidates) {
                if (candidate.state(traffic) == State.UNCONNECTED) {
                    started.add(candidate);
                }
            }
            if (started.isEmpty()) {
                started.add(leastBad());
            }
            for (Member member : started) {
                member.pool(traffic).connectSoon();
            }
            Member settled = awaitConnection(started, members.connectLimit());
            return settled == null ? started.get(0) : settled;
        }

        /** Returns a member that is ready, or one of these whose connection attempt has ended; null at the limit. */
        private @Nullable Member awaitConnection(List<Member> started, Duration limit) {
            Deadline end = deadline.orIn(limit);
            while (true) {
                long seen = members.changes();
                Member ready = ready();
                if (ready != null) {
                    return ready;
                }
                for (Member member : started) {
                    ConnectionPool pool = member.pool(traffic);
                    if (pool.isConnected() || pool.hasFailedSince(since)) {
                        return member;
                    }
                }
                if (!members.awaitChange(seen, end.orIn(PROBE_INTERVAL))) {
                    if (end.passed() || members.isClosed()) {
                        return null;
                    }
                    probeFailed();
                }
            }
        }

        /** A member that has failed, perhaps only once, may be ready sooner than any other. */
        private void probeFailed() {
            for (Member member : candidates) {
                if (member.state(traffic).compareTo(State.UNFIT) >= 0) {
                    member.probe();
                }
            }
        }

        /** Waits briefly for the probes. */
        private Member leastBad() {
            Deadline end = deadline.share(1).orIn(PROBE_INTERVAL);
            long seen;
            do {
                seen = members.changes();
            } while (ready() == null && isProbing() && members.awaitChange(seen, end));
            Member best = candidates.get(0);
            for (Member member : candidates) {
                best = rank(member) < rank(best) ? member : best;
            }
            return best;
        }

        private boolean isProbing() {
            for (Member member : candidates) {
                if (member.isProbing()) {
                    return true;
                }
            }
            return false;
        }

        /** A member that refuses connections costs a call less time than a silent one. */
        private int rank(Member member) {
            State state = member.state(traffic);
            return state == State.DOWN && member.isProbing() ? State.values().length : state.compareTo(State.READY);
        }
    }

    private Member at(int position) {
        return all.get(Math.floorMod(position, all.size()));
    }
}

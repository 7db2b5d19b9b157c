package io.kvorum.client;

import io.kvorum.client.EndpointHealth.State;
import io.kvorum.client.Member.Traffic;
import io.kvorum.client.http2.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The choice of a member for one attempt. It never blocks: poll it again when a connection attempt or a probe has ended, or it is
 * {@link #due}. Not thread-safe.
 */
final class Choice<C extends Choice.Candidate> {
    /** If no member is ready, those that have failed are probed at this interval. Also limits the wait for probes. */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(250);

    /** A member that can be chosen. No method blocks. */
    interface Candidate {
        State state(Traffic traffic);

        boolean isProbing();

        void probe();

        void connectSoon(Traffic traffic);

        /** Whether it is connected, or a connection attempt has failed since this time. */
        boolean hasSettled(Traffic traffic, long since);
    }

    private enum Phase {
        /** Connects to one more of the preferred members whenever the last one is slow. */
        STAGGERING,
        /** All members have failed; waits briefly for their probes. */
        PROBING,
        /** Waits for the connection attempts that are running, or for that of the least bad member. */
        CONNECTING
    }

    private final List<C> allowed;
    private final Traffic traffic;
    private final long since;
    private final Deadline deadline;
    private final Duration slowThreshold;
    private final Duration connectLimit;
    private final List<C> started = new ArrayList<>();
    private List<C> candidates;
    private Phase phase = Phase.STAGGERING;
    private Deadline phaseEnd = Deadline.PASSED;
    private Deadline due = Deadline.PASSED;

    /**
     * @param preferred in order of preference, like {@code allowed}, which includes them
     * @param since the {@link System#nanoTime} at which the attempt began
     */
    Choice(
            List<C> preferred,
            List<C> allowed,
            Traffic traffic,
            long since,
            Deadline deadline,
            Duration slowThreshold,
            Duration connectLimit) {
        this.candidates = preferred;
        this.allowed = allowed;
        this.traffic = traffic;
        this.since = since;
        this.deadline = deadline;
        this.slowThreshold = slowThreshold;
        this.connectLimit = connectLimit;
    }

    Deadline due() {
        return due;
    }

    /** Returns a member that is ready, one whose connection attempt has ended, or at last the least bad one; null to wait. */
    @Nullable
    C poll() {
        while (true) {
            for (C member : candidates) {
                if (member.state(traffic) == State.READY) {
                    return member;
                }
            }
            for (C member : started) {
                if (member.hasSettled(traffic, since)) {
                    return member;
                }
            }
            if (!phaseEnd.passed() && (phase != Phase.PROBING || isProbing())) {
                if (due.passed()) {
                    probeFailed();
                    due = phaseEnd.orIn(PROBE_INTERVAL);
                }
                return null;
            }
            if (phase == Phase.CONNECTING) {
                return started.get(0);
            }
            if (phase == Phase.PROBING) {
                connect(List.of(leastBad()), Phase.CONNECTING, connectLimit);
            } else {
                stagger();
            }
            due = phaseEnd.orIn(PROBE_INTERVAL);
        }
    }

    private void stagger() {
        List<C> next = unconnected();
        if (!next.isEmpty()) {
            connect(next.subList(0, 1), Phase.STAGGERING, slowThreshold);
            return;
        }
        candidates = allowed;
        started.clear();
        probeFailed();
        connect(unconnected(), Phase.CONNECTING, connectLimit);
        if (started.isEmpty()) {
            phase = Phase.PROBING;
            phaseEnd = deadline.share(1).orIn(PROBE_INTERVAL);
        }
    }

    private List<C> unconnected() {
        List<C> found = new ArrayList<>();
        for (C member : candidates) {
            if (member.state(traffic) == State.UNCONNECTED && !started.contains(member)) {
                found.add(member);
            }
        }
        return found;
    }

    private void connect(List<C> members, Phase next, Duration limit) {
        for (C member : members) {
            started.add(member);
            member.connectSoon(traffic);
        }
        phase = next;
        phaseEnd = deadline.orIn(limit);
    }

    /** A member that has failed, perhaps only once, may be ready sooner than any other. */
    private void probeFailed() {
        for (C member : candidates) {
            if (member.state(traffic).compareTo(State.UNFIT) >= 0) {
                member.probe();
            }
        }
    }

    private C leastBad() {
        C best = candidates.get(0);
        for (C member : candidates) {
            best = rank(member) < rank(best) ? member : best;
        }
        return best;
    }

    private boolean isProbing() {
        for (C member : candidates) {
            if (member.isProbing()) {
                return true;
            }
        }
        return false;
    }

    /** A member that refuses connections costs a call less time than a silent one. */
    private int rank(C member) {
        State state = member.state(traffic);
        return state == State.DOWN && member.isProbing() ? State.values().length : state.compareTo(State.READY);
    }
}

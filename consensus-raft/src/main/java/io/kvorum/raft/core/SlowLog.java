package io.kvorum.raft.core;

import io.kvorum.spi.MemberId;
import java.util.Optional;

/**
 * Decides when a leader gives up leadership because its disk is slow. The leader compares its sync latency with that of a majority of the
 * other voters: unless all of those are faster, commits would be no quicker under another leader, and the election itself would wait for a
 * slow sync.
 */
final class SlowLog {
    /** Consecutive slow samples before a transfer. Each attempt doubles it, because writes wait during one; fast samples undo that. */
    private static final int SLOW_SAMPLES = 10;

    /** The leader's next action. */
    enum Verdict {
        STAY,
        /** Its syncs have taken more than twice as long as the others' for some time. */
        TRANSFER,
        /** One sync has lasted an election timeout, and more than twice as long as the others need. */
        STEP_DOWN
    }

    private final MemberState member;
    private final Replication replication;
    private final Latency own = new Latency();
    private final Latency others = new Latency();
    private int slowSamples;
    private long slowSamplesMax = SLOW_SAMPLES;

    SlowLog(MemberState member, Replication replication) {
        this.member = member;
        this.replication = replication;
    }

    Verdict tick() {
        long stored = member.log().stored();
        long acknowledged = replication.majorityMatchOfOthers();
        others.tick(member.log().lastIndex(), acknowledged);
        if (own.tick(member.log().lastIndex(), stored)) {
            slowSamples = own.ticks() > 2L * others.ticks() ? slowSamples + 1 : 0;
            if (slowSamples == 0) {
                slowSamplesMax = Math.max(SLOW_SAMPLES, slowSamplesMax - 1);
            }
        }
        if (member.isLogStalled() && acknowledged > stored && own.ticks() > 2L * others.ticks()) {
            return Verdict.STEP_DOWN;
        }
        if (slowSamples < slowSamplesMax) {
            return Verdict.STAY;
        }
        slowSamples = 0;
        slowSamplesMax *= 2;
        return Verdict.TRANSFER;
    }

    /** The preferred successor among the members that make the others' majority fast. */
    Optional<MemberId> successor() {
        long acknowledged = replication.majorityMatchOfOthers();
        return member.preferredSuccessors().stream()
                .filter(voter -> replication.progress(voter).match() >= acknowledged)
                .findFirst();
    }

    /** Times one entry after another, from its append until it is durable. */
    private static final class Latency {
        private long lastIndexSeen;

        /** The entry that is being timed, or 0. */
        private long sampledIndex;

        private int runningTicks;
        private int lastTicks;

        /** Returns whether a sample was completed. */
        boolean tick(long lastIndex, long durableIndex) {
            if (sampledIndex == 0 && lastIndex > lastIndexSeen) {
                sampledIndex = lastIndex;
            }
            lastIndexSeen = lastIndex;
            if (sampledIndex == 0) {
                return false;
            }
            runningTicks++;
            if (durableIndex < sampledIndex) {
                return false;
            }
            lastTicks = runningTicks;
            runningTicks = 0;
            sampledIndex = 0;
            return true;
        }

        int ticks() {
            return Math.max(runningTicks, lastTicks);
        }
    }
}

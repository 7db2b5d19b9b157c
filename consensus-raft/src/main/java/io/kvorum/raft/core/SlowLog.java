package io.kvorum.raft.core;

import io.kvorum.raft.core.log.LogStall;
import io.kvorum.spi.MemberId;

/**
 * Decides when a leader gives way because of its disk: one sync has lasted an election timeout, and another voter stores entries more than
 * twice as fast. If all disks are slow, as on shared storage, an election would only add syncs to the ones that clients wait for.
 *
 * <p>The followers' speed is sampled with one entry at a time, from its append until the first voter acknowledges it.
 */
final class SlowLog {
    private final MemberState member;
    private final Replication replication;
    private final LogStall stall;

    private long lastIndexSeen;

    /** The entry that is being timed, or 0. */
    private long sampledIndex;

    private int sampleTicks;
    private int lastSampleTicks;

    SlowLog(MemberState member, Replication replication) {
        this.member = member;
        this.replication = replication;
        this.stall = new LogStall(member.log().pipeline(), member.settings().electionTicks());
    }

    /** Returns whether the leader should step down. */
    boolean tick() {
        long acknowledged = highestMatchOfOtherVoters();
        sample(acknowledged);
        return stall.tick()
                && acknowledged > member.log().stored()
                && stall.ticks() > 2 * Math.max(sampleTicks, lastSampleTicks);
    }

    private void sample(long acknowledged) {
        long lastIndex = member.log().lastIndex();
        if (sampledIndex == 0 && lastIndex > lastIndexSeen) {
            sampledIndex = lastIndex;
        }
        lastIndexSeen = lastIndex;
        if (sampledIndex != 0) {
            sampleTicks++;
            if (acknowledged >= sampledIndex) {
                lastSampleTicks = sampleTicks;
                sampleTicks = 0;
                sampledIndex = 0;
            }
        }
    }

    private long highestMatchOfOtherVoters() {
        long highest = 0;
        for (MemberId voter : member.membership().voters()) {
            if (!voter.equals(member.self())) {
                highest = Math.max(highest, replication.progress(voter).match());
            }
        }
        return highest;
    }
}

package io.kvorum.raft.core;

import io.kvorum.replication.message.ImplausibleMessageException;

/**
 * How far others may raise this member's term. An election raises it by one, so a great leap is either a long absence or a
 * lie, and leaps are rare: at most {@value #LEAP_MAX} in an election timeout, which leads nowhere near the end of the numbers
 * in all the life of a cluster. To raise one's own term is always safe, so a member that is farther behind, a joining one
 * for example, comes nearer leap by leap.
 */
final class TermReach {
    /** Elections that a member may easily have missed. */
    private static final long STEP_MAX = 1_000;

    /** One election in a second for 136 years. */
    private static final long LEAP_MAX = 1L << 32;

    private final MemberState member;
    private int pause;

    TermReach(MemberState member) {
        this.member = member;
    }

    void tick() {
        if (pause > 0) {
            pause--;
        }
    }

    /**
     * The term to enter on hearing of a higher one: that, or one on the way there, or the present one.
     *
     * @throws ImplausibleMessageException if a member that has a leader hears of what nobody can have reached meanwhile
     */
    long towards(long heard) {
        long distance = heard - member.term();
        if (distance <= STEP_MAX) {
            return heard;
        }
        if (distance > LEAP_MAX && member.isLed()) {
            throw new ImplausibleMessageException(
                    "term " + heard + " is implausibly far ahead of the current term " + member.term());
        }
        if (pause > 0) {
            return member.term();
        }
        pause = member.settings().electionTicks();
        return member.term() + Math.min(distance, LEAP_MAX);
    }
}

package io.kvorum.raft.core;

/**
 * Times the sync of this member's vote. An election needs two syncs in a row, the candidate's and the voters'. If they take longer than the
 * election timeout, fixed timers would abandon every election before it ends, so the timers grow with the measured time.
 */
final class VoteSyncs {
    private final MemberState member;
    private long term;
    private int ticks;

    VoteSyncs(MemberState member) {
        this.member = member;
    }

    void tick() {
        if (member.isLed()) {
            ticks = 0;
        } else if (member.vote().isPresent()) {
            ticks = (term == member.term() ? ticks : 0) + (isRunning() ? 1 : 0);
            term = member.term();
        }
    }

    /** Whether an election waits for this member's own disk. */
    boolean isRunning() {
        return member.leader().isEmpty()
                && member.vote().isPresent()
                && !member.hardState().samePromises(member.log().pipeline().durableHardState());
    }

    /** The whole ticks that the latest vote's sync took, up to an election timeout; 0 once there is a leader. */
    int ticks() {
        return member.isLed()
                ? 0
                : Math.min(Math.max(0, ticks - 1), member.settings().electionTicks());
    }
}

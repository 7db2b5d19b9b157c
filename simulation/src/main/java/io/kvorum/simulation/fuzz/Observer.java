package io.kvorum.simulation.fuzz;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import java.util.function.Supplier;

/** Follows a run: as the network, as the source of faults, or to record it. */
interface Observer {
    /** A moment at which a fault is most likely to show a bug. */
    enum Cue {
        CAMPAIGN,
        /** The first message after the member's term, vote or durable value changed. */
        VOTE,
        ELECTION,
        ACKNOWLEDGEMENT,
        /** A leader's first commit in its term. */
        FIRST_COMMIT,
        COMMIT,
        MEMBERSHIP_CHANGE,
        SNAPSHOT,
        RESTART
    }

    default void executing(Step step) {}

    /** The faults are over. */
    default void recovering() {}

    /** The message has left its sender. */
    void sent(Packet packet);

    default void cue(Cue cue, MemberId member) {}

    /** The member has changed its role. */
    default void role(MemberId member, Role role, long term) {
        if (role == Role.CANDIDATE || role == Role.LEADER) {
            cue(role == Role.LEADER ? Cue.ELECTION : Cue.CAMPAIGN, member);
        }
    }

    /** Something for the trace. */
    default void note(MemberId member, Supplier<String> text) {}
}

package io.kvorum.simulation.fuzz;

import io.kvorum.spi.MemberId;
import org.jspecify.annotations.Nullable;

/**
 * One input of one member. A run is a list of steps, and any part of that list is a run too: a step that is impossible there does nothing.
 * A message is lost if no step delivers it, and duplicated if two do.
 *
 * @param id unique within a run, and unchanged when other steps are removed
 * @param packet the message of {@link Kind#DELIVER}
 * @param batched whether the member takes its next input before it acts on this one, as the driver does under load
 */
record Step(
        int id,
        Kind kind,
        MemberId member,
        int argument,
        @Nullable Packet packet,
        boolean batched) {
    /** The comments describe the argument. */
    enum Kind {
        /** The number of ticks. */
        TICK,
        /** Ticks until the member campaigns; what it sends before that is lost. The most ticks. */
        TIME_OUT,
        DELIVER,
        /** The most batches that become durable. */
        SYNC,
        /** Completes the oldest background task: a read of the log, or a stage of a snapshot. */
        WORK,
        /** The number of commands. */
        PROPOSE,
        READ,
        /** Flushes the state machine, and truncates the log. The number of applied entries that the log keeps. */
        FLUSH,
        /** Restarts the member. The number of unsynced records that survive. */
        CRASH,
        /** Restarts the member after a clean shutdown. */
        SHUT_DOWN,
        /** The member that is said to be gone, rightly or not. */
        HINT,
        /** The member that is to lead. */
        TRANSFER,
        /** The new member. */
        ADD_VOTER,
        /** The new member. */
        ADD_LEARNER,
        /** The member to promote. */
        PROMOTE,
        /** The member to remove. */
        REMOVE,
        /** A sum of {@link Step#LOG_STALLED} and {@link Step#LOG_FULL}. */
        CONDITION
    }

    static final int LOG_STALLED = 1;
    static final int LOG_FULL = 2;

    /** The argument as a member. */
    MemberId other() {
        return new MemberId(argument);
    }

    Step with(int otherArgument, boolean otherBatched) {
        return new Step(id, kind, member, otherArgument, packet, otherBatched);
    }
}

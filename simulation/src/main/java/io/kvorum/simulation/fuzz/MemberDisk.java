package io.kvorum.simulation.fuzz;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;

/** The part of a member that survives a crash. */
final class MemberDisk {
    final MemberId member;
    final boolean founder;

    /** The founders, or the members at the time at which this one joined. */
    final Membership firstMembers;

    final ModelLog log = new ModelLog();

    /** The last entry that is durable in the state machine. */
    long flushed;

    long starts;

    MemberDisk(MemberId member, boolean founder, Membership firstMembers) {
        this.member = member;
        this.founder = founder;
        this.firstMembers = firstMembers;
    }
}

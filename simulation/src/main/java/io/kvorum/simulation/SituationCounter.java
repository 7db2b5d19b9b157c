package io.kvorum.simulation;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts the {@link Situation}s of one run from what any consensus reports about itself. They apply only to three or more members, those of
 * candidates only if a member ever reports that role, and those of entries only if one ever reports an uncommitted entry.
 * Experimental until a third-party consensus plug-in uses it.
 */
@Experimental
public final class SituationCounter {
    private final Coverage coverage;
    private final boolean hasRivals;
    private final Set<Situation> applicable = EnumSet.noneOf(Situation.class);
    private final Map<MemberId, Seen> running = new HashMap<>();

    private static final class Seen {
        Role role = Role.FOLLOWER;
        long term;
        long lastIndex;
    }

    public SituationCounter(Coverage coverage, int members) {
        this.coverage = coverage;
        this.hasRivals = members >= 3;
        applies(Situation.DEPOSED_LEADER);
    }

    /** Called after each step of a running member. */
    public void observe(MemberId member, Role role, long term, long commitIndex, long lastIndex) {
        Seen seen = running.computeIfAbsent(member, started -> new Seen());
        if (lastIndex > commitIndex) {
            applies(Situation.INHERITED_ENTRIES);
            applies(Situation.OVERWRITTEN_ENTRIES);
        }
        countIf(lastIndex < seen.lastIndex, Situation.OVERWRITTEN_ENTRIES);
        if (role != seen.role) {
            seen.role = Role.FOLLOWER;
            if (role == Role.CANDIDATE) {
                applies(Situation.RIVAL_CANDIDATES);
                applies(Situation.CRASH_DURING_ELECTION);
                countIf(anyIs(Role.CANDIDATE), Situation.RIVAL_CANDIDATES);
            } else if (role == Role.LEADER) {
                countIf(anyIs(Role.LEADER), Situation.DEPOSED_LEADER);
                // One more entry is the leader's own.
                countIf(lastIndex > commitIndex + 1, Situation.INHERITED_ENTRIES);
            }
        }
        seen.role = role;
        seen.term = term;
        seen.lastIndex = lastIndex;
    }

    /** The member's term when it was last observed; 0 while it is down. */
    public long termOf(MemberId member) {
        Seen seen = running.get(member);
        return seen == null ? 0 : seen.term;
    }

    /** Called before a member handles a message. */
    public void delivered(long sentInTerm, MemberId receiver) {
        applies(Situation.LATE_MESSAGE);
        countIf(sentInTerm > 0 && sentInTerm < termOf(receiver), Situation.LATE_MESSAGE);
    }

    public void crashed(MemberId member) {
        countIf(anyIs(Role.CANDIDATE), Situation.CRASH_DURING_ELECTION);
        running.remove(member);
    }

    private boolean anyIs(Role role) {
        return running.values().stream().anyMatch(seen -> seen.role == role);
    }

    private void applies(Situation situation) {
        if (hasRivals && applicable.add(situation)) {
            coverage.count(situation.applicableRuns());
        }
    }

    private void countIf(boolean reached, Situation situation) {
        if (reached) {
            coverage.count(situation.description());
        }
    }
}

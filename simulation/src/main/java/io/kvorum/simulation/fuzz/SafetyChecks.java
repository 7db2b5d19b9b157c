package io.kvorum.simulation.fuzz;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The rules that hold in every protocol. Each method throws a {@link Violation} if its event breaks one. */
final class SafetyChecks {
    private final Map<Long, MemberId> leaders = new HashMap<>();
    private final List<Long> committedTerms = new ArrayList<>();
    private final List<LogEntry> applied = new ArrayList<>();
    private final TreeMap<Long, Membership> memberships = new TreeMap<>(Map.of(0L, Membership.EMPTY));
    private final Map<Bytes, Proposal> proposals = new HashMap<>();
    private long lastCommand;

    private static final class Proposal {
        final long term;
        boolean refused;
        long index;

        Proposal(long term) {
            this.term = term;
        }
    }

    void leads(MemberId member, long term) {
        MemberId other = leaders.putIfAbsent(term, member);
        if (other != null && !other.equals(member)) {
            throw new Violation("two leaders", "members " + other + " and " + member + " both lead term " + term);
        }
    }

    /** A member commits entries in order, so the earlier ones are known. */
    void committed(MemberId member, long index, long term) {
        if (index > committedTerms.size()) {
            committedTerms.add(term);
        } else if (term != TermRuns.UNKNOWN && term != committedTerms.get((int) index - 1)) {
            throw new Violation(
                    "a committed entry is replaced (CON-1)",
                    "member " + member + " commits entry " + index + " of term " + term
                            + ", but it was committed with term " + committedTerms.get((int) index - 1));
        }
    }

    void applied(MemberId member, LogEntry entry) {
        if (entry.index() <= applied.size()) {
            LogEntry first = applied.get((int) entry.index() - 1);
            if (!first.equals(entry)) {
                throw new Violation(
                        "a committed entry is replaced (CON-1)",
                        "member " + member + " applies " + entry + ", but " + first + " was applied before");
            }
            return;
        }
        applied.add(entry);
        if (entry.kind() == LogEntry.Kind.MEMBERSHIP) {
            memberships.put(
                    entry.index(), MembershipRecord.decode(entry.payload()).membership());
        } else if (entry.kind() == LogEntry.Kind.COMMAND) {
            lastCommand = entry.index();
            checkCommand(entry);
        }
    }

    private void checkCommand(LogEntry entry) {
        Proposal proposal = proposals.get(entry.payload());
        if (proposal == null) {
            throw new Violation("a command was never proposed (CON-3)", entry.toString());
        }
        if (proposal.index != 0) {
            throw new Violation("a command is committed twice (CON-9)", entry + " was also entry " + proposal.index);
        }
        if (proposal.term != entry.term()) {
            throw new Violation(
                    "a command is appended in another term (CON-10)", entry + " was proposed in term " + proposal.term);
        }
        proposal.index = entry.index();
        checkRefusal(proposal);
    }

    void proposed(Bytes command, long term) {
        proposals.put(command, new Proposal(term));
    }

    void refused(Bytes command) {
        Proposal proposal = Objects.requireNonNull(proposals.get(command));
        proposal.refused = true;
        checkRefusal(proposal);
    }

    private static void checkRefusal(Proposal proposal) {
        if (proposal.refused && proposal.index != 0) {
            throw new Violation("a refused command is committed (CON-4)", "it is entry " + proposal.index);
        }
    }

    /** @param required the {@link #lastCommand} when the read began */
    static void read(MemberId member, long index, long required) {
        if (index < required) {
            throw new Violation(
                    "stale read (CON-5)",
                    "member " + member + " may read at index " + index + ", but entry " + required
                            + " was applied before the read began");
        }
    }

    void readsAlone(MemberId member, long commit) {
        if (commit < lastCommand) {
            throw new Violation(
                    "stale read (CON-5)",
                    "answersReadsAlone() lets member " + member + " read at index " + commit + ", but entry "
                            + lastCommand + " has been applied");
        }
    }

    /** The index of the last command that any member has applied. */
    long lastCommand() {
        return lastCommand;
    }

    /** The index of the last entry that any member has applied. */
    long lastApplied() {
        return applied.size();
    }

    Membership membershipAt(long index) {
        return Objects.requireNonNull(memberships.floorEntry(index)).getValue();
    }

    /** All members apply the same entries, so an index stands for the state. */
    SnapshotMeta snapshotAt(long index) {
        return new SnapshotMeta(index, applied.get((int) index - 1).term(), membershipAt(index), 1, index);
    }
}

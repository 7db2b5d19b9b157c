package io.kvorum.raft.core;

import io.kvorum.raft.core.log.RaftLog;
import io.kvorum.raft.core.message.ImplausibleMessageException;
import io.kvorum.raft.core.message.Message;
import io.kvorum.spi.MemberId;
import java.util.Optional;

/**
 * Detects that this member runs on older data than it has acknowledged, for example a restored disk image.
 *
 * <p>The commit index of a heartbeat never exceeds what the leader saw this member acknowledge in the current term. So it proves a
 * rollback if the log is shorter, or if the member has no record of acknowledging anything in that term. In the second case the log
 * may end in entries of a deposed leader, which the heartbeat would wrongly commit.
 *
 * <p>A single message must not stop a member, so the leader has to repeat the claim for half an election timeout.
 */
final class RollbackDetector {
    private final MemberState member;

    /** An earlier process acknowledged nothing in a later term, because a term is durable before its acknowledgements are sent. */
    private final long recoveredTerm;

    /** The latest term in which this process acknowledged entries. */
    private long acknowledgedTerm;

    private long ticks;
    private Optional<Suspicion> suspicion = Optional.empty();

    private record Suspicion(long term, long sinceTick) {}

    RollbackDetector(MemberState member, long recoveredTerm) {
        this.member = member;
        this.recoveredTerm = recoveredTerm;
    }

    void tick() {
        ticks++;
    }

    /** The member acknowledges entries or a snapshot in its current term. */
    void acknowledged() {
        acknowledgedTerm = member.term();
    }

    /**
     * Whether the log is known to hold what the current leader saw this member acknowledge, so that a heartbeat may commit it. The
     * recovered term is no proof: a rolled-back member adopts the term before it stops, and may then be restarted.
     */
    boolean logIsVerified() {
        return acknowledgedTerm == member.term()
                || member.log().termAt(member.log().lastIndex()) == member.term();
    }

    /**
     * Whether a heartbeat of the current term is consistent with this member's data. One that is not must be dropped.
     *
     * @throws ImplausibleMessageException if an inconsistent one does not come from the leader
     * @throws RolledBackException if the leader has sent only inconsistent ones for half an election timeout
     */
    boolean admits(MemberId from, Message.Heartbeat heartbeat) {
        RaftLog log = member.log();
        boolean mayHaveAcknowledged = Math.max(recoveredTerm, acknowledgedTerm) == heartbeat.term();
        boolean consistent = heartbeat.commit() <= (mayHaveAcknowledged ? log.lastIndex() : log.commit());
        if (consistent) {
            suspicion = Optional.empty();
        } else if (member.knows(from) && member.leader().map(from::equals).orElse(true)) {
            suspect(from, heartbeat);
        } else {
            throw new ImplausibleMessageException(
                    "it commits entry " + heartbeat.commit() + ", which this member has not acknowledged");
        }
        return consistent;
    }

    private void suspect(MemberId leader, Message.Heartbeat heartbeat) {
        if (suspicion.isEmpty() || suspicion.get().term() != heartbeat.term()) {
            suspicion = Optional.of(new Suspicion(heartbeat.term(), ticks));
        } else if (2 * (ticks - suspicion.get().sinceTick())
                >= member.settings().electionTicks()) {
            throw new RolledBackException("this member's data is older than what it acknowledged: leader " + leader
                    + " saw it store entry " + heartbeat.commit() + " in term " + heartbeat.term()
                    + ", but its log ends at entry " + member.log().lastIndex() + " of term "
                    + member.log().termAt(member.log().lastIndex())
                    + ". The data directory was probably restored from an old copy, or the disk lost synced writes."
                    + " Replace the member: remove it from the cluster, add it again, and start it with an empty"
                    + " data directory; --auto-rejoin does this automatically");
        }
    }
}

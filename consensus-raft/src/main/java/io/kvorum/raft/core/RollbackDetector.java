package io.kvorum.raft.core;

import io.kvorum.raft.core.message.Message;
import io.kvorum.replication.log.ReplicaLog;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.spi.MemberId;
import java.util.Optional;

/**
 * Detects that this member runs on older data than it has acknowledged, for example a restored disk image.
 *
 * <p>The commit index of a heartbeat never exceeds what the leader saw this member acknowledge in the current term. So it proves a rollback
 * if the log is shorter, or if the member has no record of acknowledging anything in that term. In the second case the log may end in
 * entries of a deposed leader, which the heartbeat would wrongly commit.
 *
 * <p>A single message must not stop a member, so the leader has to repeat the claim for half an election timeout.
 *
 * <p>An unknown sender must not stop a member either, but the leader may have joined after the restored copy was made. The member then
 * remembers the claim, asks the sender for the log, and stops once the log shows that the sender is a member.
 */
final class RollbackDetector {
    private final MemberState member;

    /** An earlier process acknowledged nothing in a later term, because a term is durable before its acknowledgements are sent. */
    private final long recoveredTerm;

    /** The latest term in which this process acknowledged entries. */
    private long acknowledgedTerm;

    private long ticks;
    private Optional<Suspicion> suspicion = Optional.empty();

    /** The latest repeated claim of a sender that is missing from this member's membership. */
    private Optional<Claim> unverified = Optional.empty();

    private record Suspicion(MemberId leader, long term, long sinceTick) {}

    /** @param evidence the claim, and the end of the log at that time, for the error message */
    private record Claim(MemberId leader, String evidence) {}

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
        unverified.filter(claim -> isOrWasMember(claim.leader())).ifPresent(RollbackDetector::stop);
        ReplicaLog log = member.log();
        boolean mayHaveAcknowledged = Math.max(recoveredTerm, acknowledgedTerm) == heartbeat.term();
        if (heartbeat.commit() <= (mayHaveAcknowledged ? log.lastIndex() : log.commit())) {
            suspicion = Optional.empty();
            return true;
        }
        boolean visitor = member.newcomers().isVisitor(from);
        if (!(visitor || member.knows(from))
                || !member.leader().map(from::equals).orElse(true)) {
            throw new ImplausibleMessageException(
                    "it commits entry " + heartbeat.commit() + ", which this member has not acknowledged");
        }
        if (isRepeated(from, heartbeat)) {
            Claim claim = new Claim(
                    from,
                    "leader " + from + " saw it store entry " + heartbeat.commit() + " in term " + heartbeat.term()
                            + ", but its log ends at entry " + log.lastIndex() + " of term "
                            + log.termAt(log.lastIndex()));
            if (!visitor) {
                stop(claim);
            }
            unverified = Optional.of(claim);
            member.outbox().send(from, new Message.AcknowledgementsLost(member.term(), heartbeat.commit()));
        }
        return false;
    }

    private boolean isOrWasMember(MemberId id) {
        return member.knows(id) || member.membership().removed().contains(id);
    }

    /** Whether this leader's heartbeats have been inconsistent for half an election timeout. */
    private boolean isRepeated(MemberId leader, Message.Heartbeat heartbeat) {
        if (suspicion.isEmpty()
                || suspicion.get().term() != heartbeat.term()
                || !suspicion.get().leader().equals(leader)) {
            suspicion = Optional.of(new Suspicion(leader, heartbeat.term(), ticks));
            return false;
        }
        return 2 * (ticks - suspicion.get().sinceTick()) >= member.settings().electionTicks();
    }

    private static void stop(Claim claim) {
        throw new RolledBackException("this member's data is older than what it acknowledged: " + claim.evidence()
                + ". The data directory was probably restored from an old copy, or the disk lost synced writes");
    }
}

package io.kvorum.raft.core;

import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;
import java.util.Optional;

/**
 * When senders are heard whom this member does not know. Its membership may be older than they are (PEER-4): a member that
 * slept through many changes comes back only if it hears them. Whoever has a leader needs no newcomer, though, and anybody can
 * say that he is one. So:
 *
 * <ul>
 *   <li>as long as a member has a leader whom it knows, and for {@value #PATIENCE_TIMEOUTS} election timeouts after, which is
 *       enough to elect one, newcomers are not heard;
 *   <li>then one of them is, for {@value #VISIT_TIMEOUTS} election timeouts: it may campaign and send
 *       entries, but is granted nothing against a member that is known, and nobody is told that it leads;
 *   <li>what it says to be committed counts only when the log, of which it sends the missing part, names it as a member.
 * </ul>
 */
final class Newcomers {
    private static final int PATIENCE_TIMEOUTS = 5;
    private static final int VISIT_TIMEOUTS = 10;

    private final MemberState member;
    private int ticksUnled;
    private Optional<MemberId> visitor = Optional.empty();

    Newcomers(MemberState member) {
        this.member = member;
    }

    /** One tick; true if the time of the visitor is over whom this member follows. */
    boolean tick() {
        if (member.isLed()) {
            ticksUnled = 0;
            visitor = Optional.empty();
            return false;
        }
        ticksUnled++;
        if (ticksUnled
                < (PATIENCE_TIMEOUTS + VISIT_TIMEOUTS) * member.settings().electionTicks()) {
            return false;
        }
        ticksUnled = 0;
        visitor = Optional.empty();
        return member.leader().isPresent();
    }

    /** Whether the message of somebody unknown is heard. */
    boolean hears(MemberId from, PeerMessage message) {
        boolean needed = TermGate.asksForVote(message) || TermGate.isFromLeader(message);
        if (!needed || ticksUnled < PATIENCE_TIMEOUTS * member.settings().electionTicks()) {
            return false;
        }
        if (visitor.isEmpty()) {
            visitor = Optional.of(from);
        }
        return isVisitor(from);
    }

    /** Whether this one is heard although nothing says that it is a member. */
    boolean isVisitor(MemberId id) {
        return visitor.isPresent() && visitor.get().equals(id) && !member.knows(id);
    }
}

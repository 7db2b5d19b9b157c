package io.kvorum.replication.driver.status;

import io.kvorum.replication.outcome.LeaderView;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.spi.consensus.ConsensusStatus;
import java.util.List;
import java.util.Optional;

/** What the protocol lane publishes for all threads. */
public final class DriverStatus {
    /** No index: this member may not answer reads by itself. */
    public static final long NONE = -1;

    private volatile LeaderView view = new LeaderView(ConsensusStatus.Role.FOLLOWER, Optional.empty(), 0);
    private volatile long commitIndex;
    private volatile long lastIndex;
    private volatile long pendingBytes;
    private volatile long readIndexAlone = NONE;
    private volatile long lastQuorumNanoseconds;
    private volatile List<ConsensusStatus.Peer> peers = List.of();
    private volatile long ticks;
    private volatile int leaderWaitTicks;
    private volatile Troubles troubles = Troubles.NONE;

    public LeaderView view() {
        return view;
    }

    long commitIndex() {
        return commitIndex;
    }

    long pendingBytes() {
        return pendingBytes;
    }

    /** Where reads are safe now without asking anybody; {@link #NONE} if somebody must be asked. */
    public long readIndexAlone() {
        return readIndexAlone;
    }

    /** Before any entry is handed out for applying: whoever is told of a write reads at or above it from then on. */
    public void publish(Protocol core) {
        commitIndex = core.commitIndex();
        lastIndex = core.lastIndex();
        pendingBytes = core.pendingBytes();
        readIndexAlone = core.answersReadsAlone() ? core.commitIndex() : NONE;
        if (leaderWaitTicks != core.leaderWaitTicks()) {
            leaderWaitTicks = core.leaderWaitTicks();
        }
    }

    public void publishView(LeaderView newView) {
        view = newView;
    }

    public void publishPeers(List<ConsensusStatus.Peer> newPeers) {
        peers = newPeers;
    }

    public void publishQuorum(long quorumNanoseconds) {
        if (lastQuorumNanoseconds != quorumNanoseconds) {
            lastQuorumNanoseconds = quorumNanoseconds;
        }
    }

    /** Only the protocol lane. */
    public void publishTick(Troubles present) {
        ticks++;
        troubles = present;
    }

    /** How often the timer of this life has ticked. */
    long ticks() {
        return ticks;
    }

    int leaderWaitTicks() {
        return leaderWaitTicks;
    }

    public Troubles troubles() {
        return troubles;
    }

    public ConsensusStatus toStatus() {
        LeaderView now = view;
        return new ConsensusStatus(
                now.role(), now.leader(), now.term(), commitIndex, lastIndex, lastQuorumNanoseconds, peers);
    }
}

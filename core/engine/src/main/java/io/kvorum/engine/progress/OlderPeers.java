package io.kvorum.engine.progress;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.kvorumpb.MemberProgress;
import io.kvorum.spi.MemberId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the members whose release has no large revisions, and so needs heap for each key that one entry deletes.
 *
 * <p>Such a release reports its memory limit but no applied index. So does any member that has not applied an entry yet, but that one has
 * not published its client URLs either. A member keeps its verdict while it is down, because it will apply the log when it returns. One
 * that has not reported since this member started is awaited briefly and then restricts nothing, or a full store could not be emptied while
 * a member is down. The monitor's lane updates; any thread reads.
 */
public final class OlderPeers {
    /** In this many of the monitor's ticks, each running member reports twice. */
    private static final int AWAITED_TICKS = 10;

    private static final class Peer {
        private MemberProgress report = MemberProgress.getDefaultInstance();
        private boolean published;
        private boolean judged;
        private Optional<StateMemory.Limit> older = Optional.empty();
    }

    private final MemberId self;
    private volatile boolean leaderKnown;
    private Map<MemberId, Peer> peers = Map.of();
    private int ticksWithLeader;
    private volatile Optional<StateMemory.Limit> smallest = Optional.empty();
    private volatile boolean awaited = true;

    OlderPeers(MemberId self) {
        this.self = self;
    }

    /** Without a leader, this member may be cut off from those that it awaits. */
    void setLeaderKnown(boolean known) {
        leaderKnown = known;
    }

    /** The older member with the lowest memory limit, if there is one. */
    public Optional<StateMemory.Limit> smallest() {
        return smallest;
    }

    /** Whether a member's release is unknown, but should be known in a moment. */
    public boolean isReportAwaited() {
        return awaited;
    }

    /** Called at each tick of the monitor. */
    void update(List<Member> members, PeerReports reports) {
        Map<MemberId, Peer> current = new TreeMap<>();
        for (Member member : members) {
            MemberId id = new MemberId(member.getID());
            if (!id.equals(self)) {
                Peer peer = peers.getOrDefault(id, new Peer());
                judge(id, peer, reports.of(id));
                peer.published = member.getClientURLsCount() > 0;
                current.put(id, peer);
            }
        }
        peers = current;
        ticksWithLeader = leaderKnown ? Math.min(ticksWithLeader + 1, AWAITED_TICKS) : 0;
        smallest = peers.values().stream()
                .flatMap(peer -> peer.older.stream())
                .min(Comparator.comparingLong(StateMemory.Limit::bytes));
        awaited = ticksWithLeader < AWAITED_TICKS && peers.values().stream().anyMatch(peer -> !peer.judged);
    }

    @SuppressWarnings("ReferenceEquality") // an equal report that has just arrived may come from after the publication
    private static void judge(MemberId id, Peer peer, MemberProgress report) {
        boolean arrived = report != peer.report && report.getStateMemoryBytes() > 0;
        peer.report = report;
        if (arrived && report.getAppliedIndex() > 0) {
            peer.judged = true;
            peer.older = Optional.empty();
        } else if (arrived && peer.published) {
            peer.judged = true;
            peer.older = Optional.of(new StateMemory.Limit(id, report.getStateMemoryBytes()));
        }
    }
}

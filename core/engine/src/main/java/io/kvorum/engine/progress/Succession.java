package io.kvorum.engine.progress;

import io.kvorum.api.kvorumpb.MemberProgress;
import io.kvorum.engine.progress.Condition.Fitness;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.state.cluster.ClusterState;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one place that decides which member should lead next. On the monitor's lane. */
final class Succession {
    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);

    private final MemberId self;
    private final ClusterState cluster;
    private final PeerTransport transport;
    private final PeerReports reports;
    private long commitAtLastRanking;
    private MemberId lastTarget;

    /** A snapshot of what is compared, because connections and reports change on other threads. */
    private record Candidate(MemberId id, Fitness fitness, boolean behind, long connectedSince) {}

    Succession(MemberId self, ClusterState cluster, PeerTransport transport, PeerReports reports) {
        this.self = self;
        this.lastTarget = self;
        this.cluster = cluster;
        this.transport = transport;
        this.reports = reports;
    }

    static Fitness fitness(MemberProgress report) {
        if (!report.getStall().isEmpty() || report.getLogLacksSpace() || report.getDiverged()) {
            return Fitness.UNFIT;
        }
        return report.getSlow() ? Fitness.SLOW : Fitness.FIT;
    }

    /** Among equals, the voter that has been connected longest comes first (C82). The last transfer may have failed, so its target waits. */
    List<Condition.Peer> rank(ConsensusStatus status) {
        long commit = commitAtLastRanking;
        commitAtLastRanking = status.commitIndex();
        return cluster.view().voters().stream()
                .map(voter -> new MemberId(voter.getID()))
                .filter(id -> !id.equals(self))
                .map(id -> candidate(id, status, commit))
                .sorted(Comparator.comparing((Candidate candidate) -> candidate.fitness() == Fitness.UNFIT)
                        .thenComparing(Candidate::behind)
                        .thenComparing(Candidate::fitness)
                        .thenComparing(candidate -> candidate.id().equals(lastTarget))
                        .thenComparingLong(Candidate::connectedSince))
                .map(candidate -> new Condition.Peer(candidate.id(), candidate.fitness()))
                .toList();
    }

    private Candidate candidate(MemberId id, ConsensusStatus status, long commit) {
        long connectedSince = connectedSince(id);
        boolean behind = status.peers().stream().anyMatch(peer -> peer.id().equals(id) && peer.matchIndex() < commit);
        return new Candidate(id, connectedSince == 0 ? Fitness.UNFIT : fitness(reports.of(id)), behind, connectedSince);
    }

    /** 0 if the peer is not connected. */
    long connectedSince(MemberId peer) {
        return transport
                .peerState(peer)
                .map(PeerState::connectedSinceNanoseconds)
                .orElse(0L);
    }

    void transfer(Consensus consensus, MemberId target, String reason) {
        lastTarget = target;
        LOG.info("transferring leadership to member {}, because {}", target, reason);
        consensus.transferLeadership(target);
    }
}

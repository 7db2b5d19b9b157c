package io.kvorum.engine;

import io.kvorum.api.etcdserverpb.Member;
import io.kvorum.api.v2.FollowerStatistics;
import io.kvorum.api.v2.NodeStatistics;
import io.kvorum.api.v2.ServerStatistics;
import io.kvorum.api.v2.StoreCounts;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.v2.Waiters;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.ReplicationStatistics;
import io.kvorum.spi.consensus.ReplicationStatistics.Answers;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the v2 API tells of this member. */
final class NodeStatisticsService implements NodeStatistics, Component {
    private static final double MILLISECOND = 1e6;

    private final Core core;
    private final Consensus consensus;
    private final Waiters waiters;
    private final long startTime;
    private volatile LeaderTime leaderTime = new LeaderTime(Optional.empty(), 0);

    /** Who leads, and since when by the wall clock. */
    private record LeaderTime(Optional<MemberId> leader, long since) {}

    NodeStatisticsService(Core core, Consensus consensus, Waiters waiters) {
        this.core = core;
        this.consensus = consensus;
        this.waiters = waiters;
        this.startTime = core.runtime.clock().wallMilliseconds();
    }

    @Override
    public void onLeaderChanged(Optional<MemberId> present) {
        // Without a leader the last one is remembered, as in etcd.
        if (present.isPresent() && !present.equals(leaderTime.leader)) {
            leaderTime = new LeaderTime(present, core.runtime.clock().wallMilliseconds());
        }
    }

    @Override
    public long clusterId() {
        return core.config.member().clusterId();
    }

    @Override
    public long commitIndex() {
        return consensus.status().commitIndex();
    }

    @Override
    public long term() {
        return consensus.status().term();
    }

    @Override
    public OptionalLong leader() {
        return core.leader.leader().map(id -> OptionalLong.of(id.value())).orElse(OptionalLong.empty());
    }

    @Override
    public boolean isRemoved(long member) {
        return core.state.cluster().view().removed().contains(new MemberId(member));
    }

    @Override
    public ServerStatistics server() {
        ReplicationStatistics replication = consensus.replication();
        return new ServerStatistics(
                core.config.member().name(),
                core.config.member().id().value(),
                leads(),
                startTime,
                leaderTime.since,
                appends(replication.received()),
                appends(replication.sent()));
    }

    private boolean leads() {
        return consensus.status().role() == ConsensusStatus.Role.LEADER;
    }

    private static ServerStatistics.Appends appends(ReplicationStatistics.Traffic traffic) {
        return new ServerStatistics.Appends(traffic.requests(), traffic.requestsPerSecond(), traffic.bytesPerSecond());
    }

    @Override
    public Optional<SortedMap<Long, FollowerStatistics>> followers() {
        if (!leads()) {
            return Optional.empty();
        }
        // All the others, also those that a new leader has not asked yet.
        Map<MemberId, Answers> answers = consensus.replication().followers();
        SortedMap<Long, FollowerStatistics> followers = new TreeMap<>(Long::compareUnsigned);
        for (Member member : core.state.cluster().view().members()) {
            MemberId id = new MemberId(member.getID());
            if (!id.equals(core.config.member().id())) {
                followers.put(id.value(), follower(answers.getOrDefault(id, Answers.NONE)));
            }
        }
        return Optional.of(followers);
    }

    private static FollowerStatistics follower(Answers answers) {
        return new FollowerStatistics(
                answers.successes(),
                answers.failures(),
                new FollowerStatistics.Latency(
                        answers.latestNanoseconds() / MILLISECOND,
                        answers.averageNanoseconds() / MILLISECOND,
                        answers.deviationNanoseconds() / MILLISECOND,
                        answers.minimumNanoseconds() / MILLISECOND,
                        answers.maximumNanoseconds() / MILLISECOND));
    }

    @Override
    public StoreCounts storeCounts() {
        return core.state.keysV2().counts(waiters.count());
    }
}

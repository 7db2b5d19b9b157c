package io.kvorum.engine.maintenance;

import io.kvorum.api.answer.Header;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.DowngradeInfo;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.engine.cluster.KnownLeader;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.Limits;
import io.kvorum.engine.divergence.Divergence;
import io.kvorum.engine.progress.ProgressMonitor;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.cluster.ClusterView;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What a member tells of itself, from what it knows without asking anybody (R307).
 *
 * @param appliedIndex how far this member has applied; any thread
 */
public record MemberStatus(
        EngineConfig config,
        Consensus consensus,
        ClusterState cluster,
        KnownLeader leader,
        StorageBackend backend,
        LongSupplier appliedIndex,
        ProgressMonitor progress) {
    /** Clients divide by the size: {@code etcdctl endpoint status} ends without an answer if it is 0. */
    private static final long DATABASE_BYTES_MIN = 1;

    /** Shown where no quota holds, as etcd shows the negative number that switches it off. */
    private static final long QUOTA_OFF = -1;

    /** Any thread; never blocks. */
    public StatusResponse describe(Header header) {
        // The applied index first: it must not seem to be ahead of what is committed.
        long applied = appliedIndex.getAsLong();
        ConsensusStatus status = consensus.status();
        StorageStats sizes = backend.stats();
        ClusterView view = cluster.view();
        // A stalled apply lane does not learn of leader changes.
        Optional<MemberId> knownLeader = progress.stall().isPresent() ? status.leader() : leader.leader();
        StatusResponse.Builder answer = StatusResponse.newBuilder()
                .setHeader(header.toMessage())
                .setVersion(config.member().serverVersion())
                .setDbSize(Math.max(DATABASE_BYTES_MIN, sizes.onDisk()))
                .setDbSizeInUse(Math.max(DATABASE_BYTES_MIN, sizes.inUse()))
                .setDbSizeQuota(
                        config.limits().quotaBytes() == Limits.NO_QUOTA
                                ? QUOTA_OFF
                                : config.limits().quotaBytes())
                .setLeader(knownLeader.map(MemberId::value).orElse(0L))
                .setRaftIndex(status.commitIndex())
                .setRaftTerm(status.term())
                .setRaftAppliedIndex(applied)
                .setIsLearner(view.isLearner(config.member().id()))
                .setStorageVersion(view.version().orElse(""))
                .setDowngradeInfo(DowngradeInfo.newBuilder()
                        .setEnabled(view.downgradeTarget().isPresent())
                        .setTargetVersion(view.downgradeTarget().orElse("")));
        if (!leader.isKnown()) {
            answer.addErrors(ErrorCode.NO_LEADER.text());
        }
        Divergence divergence = progress.condition().divergence();
        if (divergence.isPresent()) {
            answer.addErrors(divergence.description());
        }
        progress.stall().ifPresent(answer::addErrors);
        progress.memoryShortage().ifPresent(answer::addErrors);
        consensus.troubles().forEach(answer::addErrors);
        for (AlarmMember alarm : view.alarms()) {
            answer.addErrors(
                    "memberID:" + Long.toUnsignedString(alarm.getMemberID()) + " alarm:" + alarm.getAlarm() + " ");
        }
        return answer.build();
    }
}

package io.kvorum.ratis;

import io.kvorum.ratis.RatisNode.StartRole;
import io.kvorum.replication.ApplyQueue;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusException;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.LogProgress;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.statemachine.TransactionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the components of one member. Restarts Ratis after each installed snapshot, and after a removal of this member that may be
 * uncommitted.
 */
final class RatisMember {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMember.class);
    private static final int REQUESTS_MAX = 4_096;
    /** The lower half of the Ratis group id. It distinguishes the group from other uses of the cluster id, which is the upper half. */
    private static final long GROUP = 0x6b766f72756d5231L;

    private final RatisSettings settings;
    private final ConsensusContext context;
    private final NodeRuntime runtime;
    private final MemberId self;
    private final RaftGroupId group;
    private final LogDirectory directory;
    private final FirstPromise promise;
    private final DirectorySync sync;
    private final PeerTransport peers;
    private final ApplyQueue applyQueue;
    private final ReplicationContext replication;
    private final Proposals proposals;
    private final ReadIndexRequests reads;
    private final MembershipChanges memberships;
    private final Lane maintenance;
    private final AtomicLong transfers = new AtomicLong();
    private final ClientId client = ClientId.randomId();
    private volatile Optional<RatisNode> node = Optional.empty();
    private volatile boolean stopped;
    // Maintenance lane only
    private Optional<MemberId> reportedLeader = Optional.empty();
    private long reportedTerm = -1;

    RatisMember(
            RatisSettings settings,
            ConsensusContext context,
            Volume volume,
            ReplicatedStateMachine machine,
            AppliedState applied) {
        this.settings = settings;
        this.context = context;
        this.runtime = context.runtime();
        this.self = context.memberId();
        UUID cluster = groupId(context.clusterId());
        this.group = RaftGroupId.valueOf(cluster);
        this.directory = new LogDirectory(volume, context.directory(), cluster);
        this.promise = new FirstPromise(context);
        this.sync = new DirectorySync(directory, volume, runtime);
        this.peers = context.peers();
        this.maintenance = runtime.lane("ratis-upkeep", 1_024);
        this.applyQueue = new ApplyQueue(runtime, machine, applied, settings.snapshotCount());
        applyQueue.start(() -> {}, durable -> writableNode().ifPresent(running -> running.release(durable)));
        PeerChannel channel = peers.channel(PeerRequests.CHANNEL);
        FollowerProgress followers = new FollowerProgress();
        Duration timeout = settings.election().multipliedBy(2);
        this.replication = new ReplicationContext(
                runtime.clock(),
                settings.heartbeat(),
                settings.election().multipliedBy(10),
                followers,
                new SnapshotSender(machine, peers, this::configuration),
                this::confirmed);
        this.reads =
                new ReadIndexRequests(self, channel, runtime.clock(), followers, timeout, replication::sendHeartbeats);
        this.proposals = new Proposals(
                self, group, machine, channel, runtime.lane("ratis-log", 2 * REQUESTS_MAX), this::writableNode);

        this.memberships = new MembershipChanges(
                self, group, runtime, peers, maintenance, this::writableNode, timeout.multipliedBy(3));
        channel.receive(new PeerRequests(
                runtime.lane("ratis-requests", REQUESTS_MAX),
                promise,
                sync,
                this::writableNode,
                proposals,
                reads,
                new SnapshotReceiver(machine, runtime, this::install),
                runtime.metrics()));
        runtime.metrics()
                .gauge(
                        "kvorum_ratis_proposals_waiting",
                        "Proposals of this member that are not applied yet.",
                        proposals::waiting);
    }

    static UUID groupId(long clusterId) {
        return new UUID(clusterId, GROUP);
    }

    Optional<RatisNode> node() {
        return node;
    }

    /** For calls that may create, rename or delete files. */
    private Optional<RatisNode> writableNode() {
        return sync.isDirectoryInPlace() ? node : Optional.empty();
    }

    Proposals proposals() {
        return proposals;
    }

    ReadIndexRequests reads() {
        return reads;
    }

    MembershipChanges memberships() {
        return memberships;
    }

    void start(AppliedState applied) {
        Optional<Configuration> founders = new LogBootstrap(context, directory, applied).prepare();
        Membership members = applied.index() > 0
                ? applied.membership()
                : founders.map(one -> one.payload().membership()).orElse(Membership.EMPTY);
        updatePeers(members);
        run(applied, founders, members);
        tick();
    }

    private void updatePeers(Membership members) {
        Membership known = context.bootstrap() instanceof Bootstrap.Join joining ? joining.known() : Membership.EMPTY;
        peers.setPeers(members.toReach(self, known));
    }

    private void run(AppliedState base, Optional<Configuration> founders, Membership members) {
        boolean alone = members.voters().equals(List.of(self));
        RatisNode started = startRatis(base, founders, alone ? StartRole.ONLY_VOTER : StartRole.MEMBER);
        // Ratis reads its role from the log, so the role is known only after the start
        if (started.info().isListener()) {
            started.close();
            started = startRatis(base, founders, StartRole.LISTENER);
        }
        node = Optional.of(started);
    }

    private RatisNode startRatis(AppliedState base, Optional<Configuration> founders, StartRole role) {
        RatisStateMachine committed =
                new RatisStateMachine(base, applyQueue, promise, sync, runtime, new RatisStateMachine.Events() {
                    @Override
                    public void beforeAppend(TransactionContext command) throws IOException {
                        proposals.beforeAppend(
                                command.getClientRequest(),
                                node.map(running -> running.info().getCurrentTerm())
                                        .orElse(0L));
                    }

                    @Override
                    public void beforeApply(LogEntryProto entry) {
                        proposals.committed(entry.getStateMachineLogEntry());
                    }

                    @Override
                    public void membersChanged(Membership changed) {
                        updatePeers(changed);
                    }

                    @Override
                    public void leaderChanged() {
                        maintenance.offer(RatisMember.this::reportLeader);
                    }

                    @Override
                    public void leading(long term) {
                        maintenance.offer(() -> {
                            reportLeader();
                            applyQueue.leading(term);
                        });
                    }
                });
        return RatisNode.start(
                self,
                group,
                founders.map(Configuration::allPeers).orElse(List.of()),
                role,
                directory,
                settings,
                new PeerRpcType.Dependencies(
                        type -> new PeerRpc(
                                type, peers.channel(PeerRequests.CHANNEL), promise, sync, settings.election()),
                        replication),
                committed);
    }

    /** Polls for the changes that Ratis has no callback for. */
    private void tick() {
        if (stopped) {
            return;
        }
        node.ifPresent(running -> {
            reportLeader();
            reads.checkPending(running);
            memberships.addMissingMember();
            if (!running.info().isAlive()) {
                onShutdown(running);
            }
        });
        runtime.schedule(maintenance, settings.heartbeat(), this::tick);
    }

    private void onShutdown(RatisNode running) {
        boolean removed = running.committed().forwarded().membership().removed().contains(self);
        if (removed || stopped) {
            return;
        }
        if (!running.wasLeftOut()) {
            stopped = true;
            runtime.halt(
                    "Ratis shut down unexpectedly. See the earlier log messages from org.apache.ratis, then restart the member",
                    null);
        } else if (running.isClosed()) {
            // If the removal is committed, the peers reject this member, which stops it.
            // If not, the next leader overwrites the entry.
            restart(UnaryOperator.identity());
        }
    }

    private void reportLeader() {
        Optional<RatisNode> running = node;
        if (running.isPresent()) {
            long term = running.get().info().getCurrentTerm();
            Optional<MemberId> leader = running.get().leader();
            if (term != reportedTerm || !leader.equals(reportedLeader)) {
                reportedTerm = term;
                reportedLeader = leader;
                applyQueue.leaderChanged(leader, term);
            }
        }
    }

    private void confirmed() {
        node.ifPresent(reads::checkPending);
    }

    private LogEntryProto configuration() {
        RatisNode running = node.filter(RatisNode::leads)
                .orElseThrow(() -> new IllegalStateException("this member is no longer the leader"));
        return LogProtoUtils.toLogEntryProto(
                running.configuration(), running.info().getCurrentTerm(), 0);
    }

    private CompletableFuture<Void> install(SnapshotHeader head, SnapshotSink sink) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        directory.noteSnapshot(head.meta().index(), Optional.of(head.configuration()));
        applyQueue
                .install(head.meta(), sink, () -> {})
                .whenComplete((nothing, failure) -> runtime.schedule(maintenance, Duration.ZERO, () -> {
                    if (failure != null) {
                        done.completeExceptionally(failure);
                    } else {
                        restartAfterSnapshot(head);
                        done.complete(null);
                    }
                }));
        return done;
    }

    /** Restarts Ratis from the snapshot's index, or from a later one if another leader has replicated more entries in the meantime. */
    private void restartAfterSnapshot(SnapshotHeader head) {
        restart(forwarded -> {
            if (forwarded.index() >= head.meta().index()) {
                return forwarded;
            }
            AppliedState installed = new AppliedState(
                    head.meta().index(), head.meta().term(), head.meta().membership());
            directory.continueAfter(installed);
            return installed;
        });
    }

    /** @param startingPoint called while Ratis is stopped, with the state after the last entry that it forwarded */
    private synchronized void restart(UnaryOperator<AppliedState> startingPoint) {
        Optional<RatisNode> running = writableNode();
        if (stopped || running.isEmpty()) {
            return;
        }
        node = Optional.empty();
        running.get().close();
        AppliedState reached = startingPoint.apply(running.get().committed().forwarded());
        updatePeers(reached.membership());
        run(reached, Optional.empty(), reached.membership());
    }

    CompletableFuture<Void> transfer(MemberId to) {
        Optional<RatisNode> running = writableNode().filter(RatisNode::isVotingLeader);
        if (running.isEmpty()) {
            return CompletableFuture.failedFuture(ReadIndexRequests.noLeader(node.flatMap(RatisNode::leader)));
        }
        if (to.equals(self)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<RaftClientReply> response;
        try {
            response = running.get()
                    .server()
                    .transferLeadershipAsync(new TransferLeadershipRequest(
                            client,
                            Configuration.peerId(self),
                            group,
                            transfers.incrementAndGet(),
                            Configuration.peerId(to),
                            settings.election().multipliedBy(2).toMillis()));
        } catch (IOException | RuntimeException refused) {
            response = CompletableFuture.failedFuture(refused);
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        response.whenComplete((reply, failure) -> {
            if (failure == null && reply.isSuccess()) {
                done.complete(null);
            } else {
                Throwable cause = failure == null ? reply.getException() : failure;
                done.completeExceptionally(new ConsensusException(
                        cause instanceof NotLeaderException
                                ? new ProposalFailure.NotLeader(Optional.empty())
                                : new ProposalFailure.Dropped(String.valueOf(cause))));
            }
        });
        return done;
    }

    LogProgress logProgress() {
        return node.map(running -> new LogProgress(
                        running.log().getNextIndex() - 1, running.log().getFlushIndex(), false))
                .orElse(LogProgress.IDLE);
    }

    ConsensusStatus status() {
        Optional<RatisNode> now = node;
        if (now.isEmpty()) {
            return new ConsensusStatus(ConsensusStatus.Role.FOLLOWER, Optional.empty(), 0, 0, 0, 0, List.of());
        }
        RatisNode running = now.get();
        long term = running.info().getCurrentTerm();
        boolean leads = running.info().isLeader();
        Membership members = running.committed().forwarded().membership();
        long quorum = leads
                ? replication
                        .followers()
                        .quorumNanos(
                                running.configuration(),
                                self,
                                term,
                                runtime.clock().nanoseconds())
                : 0;
        return new ConsensusStatus(
                role(running, members),
                running.leader(),
                term,
                Indexes.fromRatis(running.log().getLastCommittedIndex()),
                running.log().getNextIndex(),
                quorum == Long.MIN_VALUE ? 0 : quorum,
                leads ? replication.followers().view(members, self) : List.of());
    }

    private ConsensusStatus.Role role(RatisNode running, Membership members) {
        return switch (running.info().getCurrentRole()) {
            case LEADER -> ConsensusStatus.Role.LEADER;
            case CANDIDATE -> ConsensusStatus.Role.CANDIDATE;
            default -> members.learners().contains(self) ? ConsensusStatus.Role.LEARNER : ConsensusStatus.Role.FOLLOWER;
        };
    }

    /** Transfers leadership if possible, then stops. */
    void close() {
        transferBeforeStop();
        stopped = true;
        applyQueue.stop();
        synchronized (this) {
            node.ifPresent(RatisNode::close);
        }
        proposals.stop();
        reads.stop();
        sync.close();
    }

    private void transferBeforeStop() {
        Optional<RatisNode> leading = writableNode().filter(RatisNode::isVotingLeader);
        if (leading.isEmpty()) {
            return;
        }
        Membership members = leading.get().committed().forwarded().membership();
        Optional<MemberId> successor = replication.followers().view(members, self).stream()
                .filter(peer -> members.voters().contains(peer.id()) && peer.lastContactNanoseconds() != 0)
                .max(Comparator.comparing(ConsensusStatus.Peer::matchIndex))
                .map(ConsensusStatus.Peer::id);
        if (successor.isPresent()) {
            try {
                transfer(successor.get()).get(settings.election().toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException transferFailed) {
                LOG.info("leadership transfer failed; stopping without it");
            }
        }
    }
}

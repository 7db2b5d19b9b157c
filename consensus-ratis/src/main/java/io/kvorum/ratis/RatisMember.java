package io.kvorum.ratis;

import io.kvorum.ratis.RatisNode.StartRole;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusException;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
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

/** What a member consists of, and Ratis in it, which may be started more than once in the member's life. */
final class RatisMember {
    private static final Logger LOG = LoggerFactory.getLogger(RatisMember.class);
    private static final int REQUESTS_MAX = 4_096;
    /** Half of a cluster's id; the other half tells Ratis' group from other uses of the number. */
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
    private final Delivery delivery;
    private final Replication replication;
    private final Proposals proposals;
    private final Reads reads;
    private final Memberships memberships;
    private final Lane upkeep;
    private final AtomicLong transfers = new AtomicLong();
    private final ClientId client = ClientId.randomId();
    private volatile Optional<RatisNode> node = Optional.empty();
    private volatile boolean stopped;
    // The lane of upkeep only
    private Optional<MemberId> toldLeader = Optional.empty();
    private long toldTerm = -1;

    RatisMember(
            RatisSettings settings,
            ConsensusContext context,
            DirectorySync.Disk disk,
            ReplicatedStateMachine machine,
            AppliedState applied) {
        this.settings = settings;
        this.context = context;
        this.runtime = context.runtime();
        this.self = context.memberId();
        UUID cluster = groupId(context.clusterId());
        this.group = RaftGroupId.valueOf(cluster);
        this.directory = new LogDirectory(context.directory(), cluster);
        this.promise = new FirstPromise(context);
        this.sync = new DirectorySync(directory, disk, runtime);
        this.peers = context.peers();
        this.upkeep = runtime.lane("ratis-upkeep", 1_024);
        this.delivery = new Delivery(
                runtime,
                machine,
                applied,
                settings.snapshotCount(),
                durable -> node.ifPresent(running -> running.release(durable)));
        PeerChannel channel = peers.channel(PeerRequests.CHANNEL);
        Followers followers = new Followers();
        Duration patience = settings.election().multipliedBy(2);
        this.replication = new Replication(
                runtime.clock(),
                settings.heartbeat(),
                settings.election().multipliedBy(10),
                followers,
                new SnapshotSender(machine, peers, this::configuration),
                this::confirmed);
        this.reads = new Reads(self, channel, runtime.clock(), followers, patience, replication::askAll);
        this.proposals =
                new Proposals(self, group, machine, channel, runtime.lane("ratis-log", 2 * REQUESTS_MAX), () -> node);

        this.memberships = new Memberships(self, group, runtime, peers, upkeep, () -> node, patience.multipliedBy(3));
        channel.receive(new PeerRequests(
                runtime.lane("ratis-requests", REQUESTS_MAX),
                promise,
                sync,
                () -> node,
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

    Proposals proposals() {
        return proposals;
    }

    Reads reads() {
        return reads;
    }

    Memberships memberships() {
        return memberships;
    }

    void start(AppliedState applied) {
        Optional<Configuration> founders = new Beginning(context, directory, applied).prepare();
        Membership members = applied.index() > 0
                ? applied.membership()
                : founders.map(one -> one.carried().membership()).orElse(Membership.EMPTY);
        tellPeers(members);
        run(applied, founders, members);
        tick();
    }

    private void tellPeers(Membership members) {
        Membership known = context.bootstrap() instanceof Bootstrap.Join joining ? joining.known() : Membership.EMPTY;
        peers.setPeers(members.toReach(self, known));
    }

    private void run(AppliedState base, Optional<Configuration> founders, Membership members) {
        boolean alone = members.voters().equals(List.of(self));
        RatisNode started = startRatis(base, founders, alone ? StartRole.ONLY_VOTER : StartRole.MEMBER);
        // Ratis reads its role from the log, so it is known only now
        if (started.info().isListener()) {
            started.close();
            started = startRatis(base, founders, StartRole.LISTENER);
        }
        node = Optional.of(started);
    }

    private RatisNode startRatis(AppliedState base, Optional<Configuration> founders, StartRole role) {
        CommittedLog committed = new CommittedLog(base, delivery, promise, sync, runtime, new CommittedLog.Events() {
            @Override
            public void beforeAppend(TransactionContext command) throws IOException {
                proposals.beforeAppend(
                        command.getClientRequest(),
                        node.map(running -> running.info().getCurrentTerm()).orElse(0L));
            }

            @Override
            public void beforeApply(LogEntryProto entry) {
                proposals.committed(entry.getStateMachineLogEntry());
            }

            @Override
            public void membersChanged(Membership changed) {
                tellPeers(changed);
            }

            @Override
            public void leaderChanged() {
                upkeep.offer(RatisMember.this::tellLeader);
            }

            @Override
            public void leading(long term) {
                upkeep.offer(() -> {
                    tellLeader();
                    delivery.leading(term);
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
                new PeerRpcType.Links(
                        type -> new PeerRpc(
                                type, peers.channel(PeerRequests.CHANNEL), promise, sync, settings.election()),
                        replication),
                committed);
    }

    /** Looks after what Ratis tells nobody. */
    private void tick() {
        if (stopped) {
            return;
        }
        node.ifPresent(running -> {
            tellLeader();
            reads.look(running);
            memberships.introduce();
            if (!running.info().isAlive()) {
                ended(running);
            }
        });
        runtime.schedule(upkeep, settings.heartbeat(), this::tick);
    }

    private void ended(RatisNode running) {
        boolean removed = running.committed().given().membership().removed().contains(self);
        if (!removed && !stopped) {
            stopped = true;
            runtime.halt("Ratis has stopped; its messages in the log say why", null);
        }
    }

    private void tellLeader() {
        Optional<RatisNode> running = node;
        if (running.isPresent()) {
            long term = running.get().info().getCurrentTerm();
            Optional<MemberId> leader = running.get().leader();
            if (term != toldTerm || !leader.equals(toldLeader)) {
                toldTerm = term;
                toldLeader = leader;
                delivery.leaderChanged(leader, term);
            }
        }
    }

    private void confirmed() {
        node.ifPresent(reads::look);
    }

    private LogEntryProto configuration() {
        RatisNode running = node.filter(RatisNode::leads)
                .orElseThrow(() -> new IllegalStateException("this member does not lead any more"));
        return LogProtoUtils.toLogEntryProto(
                running.configuration(), running.info().getCurrentTerm(), 0);
    }

    private CompletableFuture<Void> install(SnapshotHead head, SnapshotSink sink) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        directory.noteSnapshot(head.meta().index(), Optional.of(head.configuration()));
        delivery.install(head.meta(), sink)
                .whenComplete((nothing, failure) -> runtime.schedule(upkeep, Duration.ZERO, () -> {
                    if (failure != null) {
                        done.completeExceptionally(failure);
                    } else {
                        goOnBehind(head);
                        done.complete(null);
                    }
                }));
        return done;
    }

    /** The machine has the state now: Ratis starts again behind it, or behind what another leader has brought meanwhile. */
    private synchronized void goOnBehind(SnapshotHead head) {
        Optional<RatisNode> running = node;
        if (stopped || running.isEmpty()) {
            return;
        }
        node = Optional.empty();
        running.get().close();
        AppliedState reached = running.get().committed().given();
        if (reached.index() < head.meta().index()) {
            reached = new AppliedState(
                    head.meta().index(), head.meta().term(), head.meta().membership());
            directory.continueBehind(reached);
        }
        tellPeers(reached.membership());
        run(reached, Optional.empty(), reached.membership());
    }

    CompletableFuture<Void> transfer(MemberId to) {
        Optional<RatisNode> running = node.filter(RatisNode::governs);
        if (running.isEmpty()) {
            return CompletableFuture.failedFuture(Reads.noLeader(node.flatMap(RatisNode::leader)));
        }
        if (to.equals(self)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<RaftClientReply> answer;
        try {
            answer = running.get()
                    .server()
                    .transferLeadershipAsync(new TransferLeadershipRequest(
                            client,
                            Configuration.peerId(self),
                            group,
                            transfers.incrementAndGet(),
                            Configuration.peerId(to),
                            settings.election().multipliedBy(2).toMillis()));
        } catch (IOException | RuntimeException refused) {
            answer = CompletableFuture.failedFuture(refused);
        }
        CompletableFuture<Void> done = new CompletableFuture<>();
        answer.whenComplete((reply, failure) -> {
            if (failure == null && reply.isSuccess()) {
                done.complete(null);
            } else {
                Throwable why = failure == null ? reply.getException() : failure;
                done.completeExceptionally(new ConsensusException(
                        why instanceof NotLeaderException
                                ? new ProposalFailure.NotLeader(Optional.empty())
                                : new ProposalFailure.Dropped(String.valueOf(why))));
            }
        });
        return done;
    }

    ConsensusStatus status() {
        Optional<RatisNode> now = node;
        if (now.isEmpty()) {
            return new ConsensusStatus(ConsensusStatus.Role.FOLLOWER, Optional.empty(), 0, 0, 0, 0, List.of());
        }
        RatisNode running = now.get();
        long term = running.info().getCurrentTerm();
        boolean leads = running.info().isLeader();
        Membership members = running.committed().given().membership();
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

    /** Hands leadership over if it can, and ends. */
    void close() {
        handOver();
        stopped = true;
        delivery.stop();
        synchronized (this) {
            node.ifPresent(RatisNode::close);
        }
        proposals.stop();
        reads.stop();
        sync.close();
    }

    private void handOver() {
        Optional<RatisNode> leading = node.filter(RatisNode::governs);
        if (leading.isEmpty()) {
            return;
        }
        Membership members = leading.get().committed().given().membership();
        Optional<MemberId> heir = replication.followers().view(members, self).stream()
                .filter(peer -> members.voters().contains(peer.id()) && peer.lastContactNanoseconds() != 0)
                .max(Comparator.comparing(ConsensusStatus.Peer::matchIndex))
                .map(ConsensusStatus.Peer::id);
        if (heir.isPresent()) {
            try {
                transfer(heir.get()).get(settings.election().toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException keeps) {
                LOG.info("no other member took over the leadership");
            }
        }
    }
}

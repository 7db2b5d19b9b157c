package io.kvorum.replication.driver;

import io.kvorum.replication.codec.ArrivingMessages;
import io.kvorum.replication.codec.MessageCodec;
import io.kvorum.replication.driver.log.LogFetcher;
import io.kvorum.replication.driver.log.LogRecords;
import io.kvorum.replication.driver.log.LogReplay;
import io.kvorum.replication.driver.log.LogWriter;
import io.kvorum.replication.driver.mail.Mail;
import io.kvorum.replication.driver.mail.Mailbox;
import io.kvorum.replication.driver.mail.Requests;
import io.kvorum.replication.driver.status.DriverMetrics;
import io.kvorum.replication.driver.status.DriverStatus;
import io.kvorum.replication.protocol.Limits;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.replication.protocol.Startup;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.DataLossException;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusException;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.LogProgress;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.MemberCondition;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.ReplicationStatistics;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotProgress;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.spi.wal.SpaceState;
import io.kvorum.spi.wal.WriteAheadLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a {@link Protocol} on the write-ahead log and the peer transport.
 *
 * <p>What other threads ask goes to the protocol lane through bounded mailboxes. When one is full a
 * proposal, read or change is refused as {@link ProposalFailure.Overloaded}, and a message of a member is dropped, as a
 * network might drop it. Experimental until a third protocol, besides Raft and Paxos, uses it unchanged.
 */
@Experimental
public final class ProtocolDriver implements Consensus {
    private static final int LANE_TASKS = 1024;
    private static final int PROPOSALS_MAX = 8192;
    private static final int REQUESTS_MAX = 4096;

    private final String name;
    private final MessageCodec codec;
    private final Function<Startup, Protocol> protocol;
    private final DriverSettings settings;
    private final Limits limits;
    private final ConsensusContext context;
    private final NodeRuntime runtime;
    private final Lane protocolLane;
    private final Signal protocolSignal;
    private final DriverStatus status = new DriverStatus();
    private final DriverMetrics metrics;
    private final Mailbox<Mail.Proposal> proposals = new Mailbox<>(PROPOSALS_MAX);
    private final Requests requests;
    private volatile Parts parts;
    private volatile boolean closed;

    /** What exists from {@code start} on. */
    private record Parts(
            ProtocolLoop loop,
            Peers peers,
            LogWriter writer,
            EntryDelivery delivery,
            LogFetcher fetcher,
            long commandBytesMax) {}

    /**
     * Creates a driver that is not started yet.
     *
     * @param name names the protocol's lane, its peer channel, and its metrics {@code kvorum_<name>_*}
     * @param config must have the keys of {@link DriverSettings#keysWith}
     */
    public ProtocolDriver(
            String name,
            Config config,
            ConsensusContext context,
            MessageCodec codec,
            Function<Startup, Protocol> protocol) {
        this.name = name;
        this.codec = codec;
        this.protocol = protocol;
        this.settings = DriverSettings.of(config);
        this.limits = Limits.of(settings.electionTicks(), settings.pendingBytesMax())
                .withAppendBytesMax(config.get(DriverSettings.APPEND_BYTES_MAX));
        this.requests = new Requests(REQUESTS_MAX, 2 * settings.pendingBytesMax());
        this.context = context;
        this.runtime = context.runtime();
        this.metrics = new DriverMetrics(name, runtime.metrics(), status);
        this.protocolLane = runtime.lane(name, LANE_TASKS, LaneKind.CALLS);
        this.protocolSignal = protocolLane.signal(this::work);
    }

    /** Creates a protocol that this driver does not run, for the fuzzer. */
    public Protocol newProtocol(Startup startup) {
        return protocol.apply(startup);
    }

    /** The protocol's wire format. */
    public MessageCodec codec() {
        return codec;
    }

    @Override
    public void start(ReplicatedStateMachine machine) {
        if (parts != null || closed) {
            throw new IllegalStateException("consensus was already started");
        }
        AppliedState applied = machine.applied();
        LogReplay replay = new LogReplay(applied, settings.catchUpEntries());
        WriteAheadLog log = context.log().open(replay);
        try {
            Protocol core = recover(replay, log);
            begin(machine, applied, replay, log, core);
        } catch (RuntimeException failure) {
            log.close();
            throw failure;
        }
    }

    private Protocol recover(LogReplay replay, WriteAheadLog log) {
        if (context.hasPromised() && replay.foundNothing()) {
            throw lostLog();
        }
        Bootstrap bootstrap = context.bootstrap();
        if (bootstrap instanceof Bootstrap.New && replay.empty()) {
            replay.beginAfterMachine();
        }
        Optional<SnapshotMeta> installed = replay.installed();
        Protocol core = protocol.apply(new Startup(
                limits,
                context.memberId(),
                // Above that of any earlier life: each has made at least one record durable before it mattered.
                log.appendedLsn() + 1,
                runtime.random(name + "-election"),
                replay.recovered()));
        installed.ifPresent(core::foundInstalled);
        if (bootstrap instanceof Bootstrap.Join join) {
            core.introduce(join.known());
        }
        if (replay.empty()) {
            if (bootstrap instanceof Bootstrap.New founding) {
                core.bootstrap(founding.membership());
            } else if (!(bootstrap instanceof Bootstrap.Join)) {
                throw lostLog();
            }
        } else if (bootstrap instanceof Bootstrap.ForceNew) {
            core.forceNew();
        } else if (bootstrap instanceof Bootstrap.New) {
            requireOwnLog(core.membership());
        }
        return core;
    }

    /** A founder may find its log under a new data directory, and has its data again. In that of others it is a stranger. */
    private void requireOwnLog(Membership logged) {
        MemberId self = context.memberId();
        if (logged.find(self).isEmpty() && !logged.removed().contains(self)) {
            throw new ComponentException(
                    "the write-ahead log (--wal-dir) belongs to another cluster: it lists the members "
                            + logged.members().stream().map(Member::id).toList() + ", and this new member is " + self
                            + ". Choose an empty directory with --wal-dir; or, to recover the data of that log,"
                            + " start with a new --data-dir and the --initial-cluster and --initial-cluster-token of"
                            + " the member that wrote it");
        }
    }

    private static ComponentException lostLog() {
        return new ComponentException(
                "the write-ahead log is empty, but this member is not new: its log was lost or moved. "
                        + "Check that --wal-dir is mounted and correct. Otherwise restore the log or a backup, or remove"
                        + " the member from its cluster and add a new one",
                new DataLossException("the write-ahead log is empty"));
    }

    private void begin(
            ReplicatedStateMachine machine, AppliedState applied, LogReplay replay, WriteAheadLog log, Protocol core) {
        Lane walLane = runtime.lane("wal", LANE_TASKS, LaneKind.LOG);
        Lane readLane = runtime.lane("wal-read", LANE_TASKS);
        // A log that is not durable is in memory, so it keeps little of what has been applied.
        long appliedBytesMax = log.limits().durable() ? Long.MAX_VALUE : settings.pendingBytesMax() / 2;
        LogWriter writer = new LogWriter(
                runtime,
                walLane,
                log,
                replay.index(),
                replay.hardState(),
                settings.catchUpEntries(),
                Math.min(settings.catchUpBytes(), appliedBytesMax),
                metrics,
                protocolSignal,
                // On account of a log that forgets nothing is promised.
                log.limits().durable() ? context::beforeFirstPromise : () -> {});

        LogFetcher fetcher = new LogFetcher(
                runtime,
                walLane,
                readLane,
                replay.index(),
                log,
                (follower, entries) -> runtime.schedule(
                        protocolLane, Duration.ZERO, () -> parts.loop().fetched(follower, entries)));
        EntryDelivery delivery = new EntryDelivery(
                runtime,
                machine,
                applied.index(),
                replay.backlog(fetcher),
                settings.snapshotCount(),
                appliedBytesMax,
                protocolSignal,
                writer::machineIsDurable);
        long commandBytesMax = log.limits().recordBytesMax() - LogRecords.ENTRY_HEADER_BYTES;
        Peers peers = new Peers(
                name,
                codec,
                context.memberId(),
                context.peers(),
                runtime.clock(),
                fetcher,
                new ArrivingMessages(codec, commandBytesMax, machine::acceptsFrom, metrics.refusedMessages),
                this::acceptMessage);
        ProtocolLoop loop = new ProtocolLoop(
                runtime,
                protocolLane,
                core,
                machine,
                writer,
                delivery,
                peers,
                status,
                metrics,
                proposals,
                requests,
                protocolSignal,
                settings);
        peers.begin(knownMembers(core));
        parts = new Parts(loop, peers, writer, delivery, fetcher, commandBytesMax);
        metrics.queue("proposals_waiting", "Proposals queued for the " + name + " lane.", proposals::size);
        metrics.queue("requests_waiting", "Messages and requests queued for the " + name + " lane.", requests::size);
        metrics.queue("batches_waiting", "Batches waiting to be written to the log.", writer::waiting);
        metrics.queue("entries_waiting", "Committed entries queued for the apply lane.", delivery::waiting);
        metrics.queue(
                "promises_waiting", "Votes and acknowledgements waiting for the log to be synced.", loop::promisesHeld);
        log.onSpace(state -> loop.setLogLacksSpace(state == SpaceState.LOW));
        delivery.start();
        if (!protocolLane.offer(loop::start)) {
            throw new IllegalStateException("lane " + protocolLane.name() + " rejected a task at startup");
        }
        scheduleTick(loop);
    }

    /** Whom to talk to before anything was committed: for a joining member only its bootstrap knows. */
    private Membership knownMembers(Protocol core) {
        return context.bootstrap() instanceof Bootstrap.Join join
                        && core.membership().members().isEmpty()
                ? join.known()
                : core.membership();
    }

    private void scheduleTick(ProtocolLoop loop) {
        runtime.scheduleTick(protocolLane, Duration.ofMillis(settings.heartbeatMilliseconds()), () -> {
            if (!closed) {
                loop.tick();
                scheduleTick(loop);
            }
        });
    }

    private void work() {
        Parts started = parts;
        if (started != null) {
            started.loop().work();
        }
    }

    private boolean acceptMessage(Mail mail) {
        boolean taken = request(mail);
        if (!taken) {
            metrics.droppedMessages.increment();
        }
        return taken;
    }

    private boolean request(Mail mail) {
        if (closed || !requests.offer(mail)) {
            return false;
        }
        protocolSignal.raise();
        return true;
    }

    @Override
    public void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure) {
        Parts started = parts;
        ProposalFailure failure = null;
        if (closed || started == null) {
            failure = new ProposalFailure.NotLeader(Optional.empty());
        } else if (command.length() > started.commandBytesMax()) {
            failure = new ProposalFailure.Dropped("a command of " + command.length()
                    + " bytes does not fit into a log record; the limit is " + started.commandBytesMax());
        } else if (!proposals.offer(new Mail.Proposal(command, kind, onFailure))) {
            failure = new ProposalFailure.Overloaded();
        }
        if (failure == null) {
            protocolSignal.raise();
        } else {
            onFailure.accept(failure);
        }
    }

    @Override
    public CompletionStage<Long> readIndex() {
        long alone = closed ? DriverStatus.NONE : status.readIndexAlone();
        if (alone != DriverStatus.NONE) {
            return CompletableFuture.completedFuture(alone);
        }
        CompletableFuture<Long> answer = new CompletableFuture<>();
        if (!request(new Mail.Read(answer))) {
            answer.completeExceptionally(new ConsensusException(refusal()));
        }
        return answer;
    }

    @Override
    public void changeMembership(MembershipChange change, Bytes changeContext, Consumer<ProposalFailure> onFailure) {
        if (!request(new Mail.Change(change, changeContext, onFailure))) {
            onFailure.accept(refusal());
        }
    }

    @Override
    public CompletionStage<Void> transferLeadership(MemberId to) {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        if (!request(new Mail.Transfer(to, answer))) {
            answer.completeExceptionally(new ConsensusException(refusal()));
        }
        return answer;
    }

    private ProposalFailure refusal() {
        return closed ? new ProposalFailure.NotLeader(Optional.empty()) : new ProposalFailure.Overloaded();
    }

    @Override
    public ConsensusStatus status() {
        return status.toStatus();
    }

    @Override
    public ReplicationStatistics replication() {
        Parts started = parts;
        return started == null ? ReplicationStatistics.NONE : started.peers().statistics();
    }

    @Override
    public Map<MemberId, SnapshotProgress> snapshotTransfers() {
        Parts started = parts;
        return started == null ? Map.of() : started.loop().snapshotTransfers();
    }

    @Override
    public List<String> troubles() {
        return status.troubles().describe();
    }

    @Override
    public LogProgress logProgress() {
        Parts started = parts;
        return started == null ? LogProgress.IDLE : started.writer().progress();
    }

    @Override
    public void onCondition(MemberCondition condition) {
        Parts started = parts;
        if (started != null) {
            started.loop().setCondition(condition);
        }
    }

    @Override
    public void close() {
        closed = true;
        Parts started = parts;
        if (started != null) {
            started.loop().stop();
            started.delivery().stop();
            started.fetcher().stop();
            started.writer().close();
        }
    }
}

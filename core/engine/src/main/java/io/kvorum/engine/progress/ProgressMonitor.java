package io.kvorum.engine.progress;

import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.kvorumpb.MemberProgress;
import io.kvorum.api.kvorumpb.ServiceNames;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.divergence.Divergence;
import io.kvorum.engine.divergence.DivergenceCheck;
import io.kvorum.engine.divergence.FingerprintSampler;
import io.kvorum.engine.progress.Condition.Fitness;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.LogProgress;
import io.kvorum.spi.consensus.MemberCondition;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the facts that consensus, the log, the storage and the peers report into this member's {@link Condition}, with any consensus and
 * storage. A leader that is stalled, has diverged or has no space for its log transfers leadership. The monitor has its own lane and never touches a disk.
 */
public final class ProgressMonitor implements Component {
    private static final Logger LOG = LoggerFactory.getLogger(ProgressMonitor.class);

    /** A period is an election timeout, but at least a second: short timeouts suit a fast network, and say nothing about the disk. */
    private static final long PERIOD_MILLISECONDS_MIN = 1_000;

    private static final int PERIOD_TICKS = 4;
    private static final int STALLED_TICKS = 3 * PERIOD_TICKS;

    /** A flush can write hundreds of megabytes, and no client waits for it. */
    private static final int FLUSH_STALLED_TICKS = 15 * PERIOD_TICKS;

    /** A member stays slow for this long, so that leadership does not circle among members that are all slow. */
    private static final int SLOW_TICKS = 10 * PERIOD_TICKS;

    private final MemberId self;
    private final NodeRuntime runtime;
    private final ClusterState cluster;
    private final BooleanSupplier leaderKnown;
    private final Succession succession;
    private final Responsibility responsibility;
    private final long leaderlessTicksMax;
    private final StateMemory memory;
    private final PeerReports peers;
    private final FingerprintSampler fingerprints;
    private final DivergenceCheck divergenceCheck;
    private final Lane lane;
    private final Duration interval;
    private final Stage sync = new Stage(STALLED_TICKS);
    private final Stage apply = new Stage(STALLED_TICKS);
    private final Stage flush = new Stage(FLUSH_STALLED_TICKS);
    private final Stage catchUp = new Stage(STALLED_TICKS);
    private final WorkCount probes = new WorkCount();
    private final Signal probe;
    private final Signal divergenceChanged;
    private final Signal extraReport;
    private volatile LongSupplier appliedIndex = () -> 0;
    private volatile boolean lacksSpace;
    private volatile Condition condition = Condition.INITIAL;
    private volatile Consumer<Divergence> divergenceListener = divergence -> {};
    private volatile boolean serving;
    private volatile boolean closed;

    /** Apply lane. */
    private long reportedIndex;

    private long ticks;
    private long slowUntil;
    private long nextTransfer;
    private int transferPause = STALLED_TICKS;
    private long leaderlessTicks;
    private long spacelessTicks;
    private MemberCondition reportedToConsensus = MemberCondition.UNKNOWN;
    private Fitness reportedToPeers = Fitness.FIT;
    private ServiceNames reportedServices = ServiceNames.getDefaultInstance();

    /** The latest sample, while this member is a follower that sends reports. */
    private @Nullable MemberProgress followerReport;

    /**
     * None of these may block.
     *
     * @param applySteps grows while one long entry is being applied
     */
    public record Sources(
            Consensus consensus,
            WorkCount flushes,
            LongSupplier appliedIndex,
            LongSupplier applySteps,
            BooleanSupplier storageLacksSpace) {}

    /** @param transport not started yet */
    public ProgressMonitor(
            EngineConfig config,
            NodeRuntime runtime,
            Lane applyLane,
            ClusterState cluster,
            BooleanSupplier leaderKnown,
            PeerTransport transport,
            StateMemory memory,
            FingerprintSampler fingerprints) {
        this.self = config.member().id();
        this.runtime = runtime;
        this.cluster = cluster;
        this.leaderKnown = leaderKnown;
        this.memory = memory;
        this.fingerprints = fingerprints;
        this.divergenceCheck = new DivergenceCheck(self, fingerprints, STALLED_TICKS, runtime.metrics());
        this.lane = runtime.lane("progress", 4);
        this.interval = Duration.ofMillis(Math.max(
                        PERIOD_MILLISECONDS_MIN,
                        config.timing().electionTimeout().toMillis())
                / PERIOD_TICKS);
        this.leaderlessTicksMax =
                (config.timing().twoElectionTimeouts().toMillis() + interval.toMillis() - 1) / interval.toMillis() + 1;
        this.probe = applyLane.signal(probes::finish);
        this.divergenceChanged = applyLane.signal(() -> divergenceListener.accept(condition.divergence()));
        this.extraReport = lane.signal(this::reportAppliedIndex);
        PeerChannel channel = transport.channel(PeerReports.CHANNEL);
        this.peers = new PeerReports(self, cluster, channel);
        this.succession = new Succession(self, cluster, transport, peers);
        this.responsibility = new Responsibility(
                self, cluster, peers, peer -> succession.connectedSince(peer) != 0, runtime.metrics());
        channel.receive(peers);
        runtime.metrics()
                .gauge(
                        "kvorum_member_stalled",
                        "1 while this member makes no progress in syncing, applying or flushing.",
                        () -> stall().isPresent() ? 1 : 0);
        runtime.metrics()
                .gauge(
                        "kvorum_member_diverged",
                        "1 while this member serves no data, because its state differs from that of other members.",
                        () -> mayBeWrong() ? 1 : 0);
        register("sync", sync);
        register("apply", apply);
        register("flush", flush);
    }

    private void register(String name, Stage stage) {
        runtime.metrics()
                .gauge(
                        "kvorum_stage_waiting_seconds",
                        "Time for which a stage has had work and finished none.",
                        () -> stage.waitingTicks() * interval.toMillis() / 1e3,
                        "stage",
                        name);
    }

    /**
     * Once, after consensus has started.
     *
     * @param listener gets the condition at each tick, on the monitor's lane
     * @param onDivergence gets the divergence whenever its kind changes, on the apply lane
     */
    public void start(Sources sources, Consumer<Condition> listener, Consumer<Divergence> onDivergence) {
        divergenceListener = onDivergence;
        appliedIndex = sources.appliedIndex();
        runtime.schedule(lane, Duration.ZERO, () -> tick(sources, listener));
    }

    /** Adds this member's times of service to its reports, and passes on those of the others. Before the peers start. */
    public void exchange(Supplier<ServiceTimes> own, Consumer<ServiceTimes> others) {
        peers.exchange(own, others);
    }

    /** This member has caught up and serves clients. Before that, it does not count as lagging. Any thread. */
    public void onServing() {
        serving = true;
    }

    /** Any thread. */
    public Condition condition() {
        return condition;
    }

    /** Any thread. */
    public Responsibility responsibility() {
        return responsibility;
    }

    /** Why this member is stalled; empty if it is not. Any thread. */
    public Optional<String> stall() {
        return condition.stall();
    }

    /** Whether this member has found that its state differs from that of the majority. Any thread. */
    public boolean isDiverged() {
        return condition.divergence().isDiverged();
    }

    /** Whether this member's state differs from another member's, and is not known to be the correct one. Any thread. */
    public boolean mayBeWrong() {
        return condition.divergence().forbidsServing();
    }

    /** Whether this member serves no data, because it {@link #isCorrupt} or {@link #mayBeWrong}. Any thread. */
    public boolean refusesData() {
        return mayBeWrong() || isCorrupt(self);
    }

    /** Whether a member's data is known to be wrong, because a CORRUPT alarm names it or because it has diverged. Any thread. */
    public boolean isCorrupt(MemberId member) {
        return cluster.view().isCorrupt(member)
                || (member.equals(self) ? isDiverged() : peers.of(member).getDiverged());
    }

    /** Why writes are rejected for lack of heap; empty if they are not. Any thread. */
    public Optional<String> memoryShortage() {
        return memory.isFull() ? Optional.of(memory.describeFull()) : Optional.empty();
    }

    /** The cluster's alarms, and those that are not in the log: for a {@link #memoryShortage}, and for this member's divergence. Any thread. */
    public List<AlarmMember> alarms() {
        List<AlarmMember> alarms = memory.withAlarm(cluster.view().alarms());
        if (!mayBeWrong()) {
            return alarms;
        }
        AlarmMember corrupt = AlarmMember.newBuilder()
                .setMemberID(self.value())
                .setAlarm(AlarmType.CORRUPT)
                .build();
        return Stream.concat(Stream.of(corrupt), alarms.stream()).distinct().toList();
    }

    /** Why any member is stalled, according to its latest report. Any thread. */
    public Optional<String> stallOf(MemberId member) {
        return member.equals(self)
                ? stall()
                : Optional.of(peers.of(member).getStall()).filter(reason -> !reason.isEmpty());
    }

    /** Whether this leader may add background work to the log at full speed; see {@link Headroom}. Any thread. */
    public boolean hasHeadroom() {
        return !lacksSpace && Headroom.exists(appliedIndex.getAsLong(), peers.all());
    }

    @Override
    public void onApplied(List<RevisionChanges> changes) {
        long applied = appliedIndex.getAsLong();
        if (applied - reportedIndex >= Headroom.REPORT_ENTRIES) {
            reportedIndex = applied;
            extraReport.raise();
        }
    }

    private void reportAppliedIndex() {
        if (followerReport != null && !closed) {
            peers.broadcast(followerReport.toBuilder()
                    .setAppliedIndex(appliedIndex.getAsLong())
                    .build());
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    private void tick(Sources sources, Consumer<Condition> listener) {
        if (closed) {
            return;
        }
        ticks++;
        Consensus consensus = sources.consensus();
        LogProgress log = consensus.logProgress();
        ConsensusStatus status = consensus.status();
        List<Condition.Peer> ranking = succession.rank(status);
        Divergence divergence = divergenceCheck.tick(cluster.view(), peers::of);
        MemberProgress own = sample(sources, log, ranking)
                .addAllFingerprints(divergenceCheck.fingerprints())
                .setDiverged(divergence.isDiverged())
                .setServices(canWork(consensus) ? responsibility.runningServices() : ServiceNames.getDefaultInstance())
                .build();
        publish(assess(own, log, ranking, divergence));
        reportToConsensus(consensus, log);
        reportToPeers(consensus, own);
        responsibility.update(status.leader(), own);
        boolean follows = status.role() != ConsensusStatus.Role.LEADER
                && consensus.readOnlyReason().isEmpty();
        followerReport = follows ? own : null;
        if (status.role() != ConsensusStatus.Role.LEADER) {
            transferPause = STALLED_TICKS;
        } else if (ticks >= nextTransfer) {
            handOverIfNeeded(consensus);
        }
        memory.update(peers);
        listener.accept(condition);
        runtime.scheduleTick(lane, interval, () -> tick(sources, listener));
    }

    /** A member that would refuse its services' inner calls leaves their background work to others. */
    private boolean canWork(Consensus consensus) {
        return serving
                && !condition.leaderLost()
                && !condition.lagging()
                && !refusesData()
                && consensus.readOnlyReason().isEmpty();
    }

    private MemberProgress.Builder sample(Sources sources, LogProgress log, List<Condition.Peer> ranking) {
        boolean storageFull = sources.storageLacksSpace().getAsBoolean();
        long applied = sources.appliedIndex().getAsLong();
        long applySteps = sources.applySteps().getAsLong();
        boolean behind = leaderKnown.getAsBoolean()
                && ranking.stream()
                        .anyMatch(peer -> peer.fitness() == Fitness.FIT
                                && peers.of(peer.id()).getAppliedIndex() > applied);
        sync.tick(log.requested(), log.synced());
        flush.tick(sources.flushes().begun(), sources.flushes().finished());
        // The apply lane also runs compactions and timers, so it is probed whether or not entries are waiting.
        apply.tick(Long.MAX_VALUE, probes.finished() + applySteps);
        probe.raise();
        catchUp.tick(behind ? Long.MAX_VALUE : 0, applied + applySteps);
        leaderlessTicks = leaderKnown.getAsBoolean() ? 0 : leaderlessTicks + 1;
        lacksSpace = log.lacksSpace() || storageFull;
        spacelessTicks = log.lacksSpace() ? spacelessTicks + 1 : 0;
        if (sync.isSlow() || apply.isSlow() || flush.isSlow() || lacksSpace) {
            slowUntil = ticks + SLOW_TICKS;
        }
        return MemberProgress.newBuilder()
                .setStall(describeStall(log, storageFull).orElse(""))
                .setSlow(ticks < slowUntil)
                .setStateMemoryBytes(memory.ownLimit())
                .setLogLacksSpace(log.lacksSpace())
                .setAppliedIndex(applied);
    }

    private Condition assess(MemberProgress own, LogProgress log, List<Condition.Peer> ranking, Divergence divergence) {
        Fitness bestPeer = ranking.stream()
                .map(Condition.Peer::fitness)
                .min(Comparator.naturalOrder())
                .orElse(Fitness.UNFIT);
        // Without the log's progress, the leader's monitor cannot know that it should hand over.
        boolean handsOver = !ranking.isEmpty() && !log.equals(LogProgress.IDLE);
        boolean couldLead =
                Succession.fitness(own) != Fitness.UNFIT && !cluster.view().isLearner(self);
        return new Condition(
                leaderlessTicks >= leaderlessTicksMax,
                Optional.of(own.getStall()).filter(reason -> !reason.isEmpty()),
                serving && bestPeer == Fitness.FIT && (apply.isStalled() || catchUp.isStalled()),
                handsOver && (couldLead || bestPeer != Fitness.UNFIT),
                ranking,
                divergence);
    }

    private void publish(Condition next) {
        Condition before = condition;
        condition = next;
        if (next.stall().isPresent() && before.stall().isEmpty()) {
            LOG.warn(
                    "this member is stalled and reports that it is not ready: {}",
                    next.stall().get());
        } else if (next.stall().isEmpty() && before.stall().isPresent()) {
            LOG.info("this member is making progress again");
        }
        if (next.lagging() && !before.lagging()) {
            LOG.warn(
                    "this member is not applying entries although other members are, so it rejects writes and linearizable reads, and ends the streams that require a leader; check its disks and its network");
        } else if (!next.lagging() && before.lagging()) {
            LOG.info("this member no longer sends its clients to other members");
        }
        if (next.divergence().kind() != before.divergence().kind()) {
            divergenceChanged.raise();
            if (next.divergence().isPresent()) {
                LOG.error("{}", next.divergence().description());
            } else {
                LOG.info("this member no longer finds a difference between its data and that of the other members");
            }
        }
    }

    private void reportToConsensus(Consensus consensus, LogProgress log) {
        MemberCondition next = new MemberCondition(hasLogWaited(log, PERIOD_TICKS), condition.successors(Fitness.SLOW));
        if (next.logStalled() && !reportedToConsensus.logStalled() && !log.lacksSpace()) {
            LOG.warn("the write-ahead log completed no sync for an election timeout: until it does, this"
                    + " member acknowledges no writes and casts no votes; check the log's disk");
        } else if (!next.logStalled() && reportedToConsensus.logStalled() && !log.lacksSpace()) {
            LOG.info("the write-ahead log is completing syncs again");
        }
        if (!next.equals(reportedToConsensus)) {
            reportedToConsensus = next;
            consensus.onCondition(next);
        }
    }

    private void reportToPeers(Consensus consensus, MemberProgress own) {
        boolean due = ticks % PERIOD_TICKS == 0;
        Fitness fitness = Succession.fitness(own);
        boolean changed = fitness != reportedToPeers || !own.getServices().equals(reportedServices);
        if ((due || changed) && consensus.readOnlyReason().isEmpty()) {
            reportedToPeers = fitness;
            reportedServices = own.getServices();
            peers.broadcast(own);
        }
        if (due) {
            peers.age();
        } else if ((ticks + 1) % PERIOD_TICKS == 0) {
            fingerprints.requestPublication();
        }
    }

    /** A stalled leader stays if all others are slow too. If it has diverged or its log has no space, any other is better. */
    private void handOverIfNeeded(Consensus consensus) {
        boolean spaceless = spacelessTicks > PERIOD_TICKS;
        boolean unfit = spaceless || isDiverged();
        if (!unfit && condition.stall().isEmpty()) {
            transferPause = STALLED_TICKS;
            return;
        }
        String reason = isDiverged()
                ? "this member's data differs from that of the majority"
                : spaceless ? "this member's log has no space" : "this member is stalled";
        condition.successors(unfit ? Fitness.SLOW : Fitness.FIT).stream()
                .findFirst()
                .ifPresent(successor -> {
                    // Writes wait during a transfer, so the pause doubles while transfers fail.
                    nextTransfer = ticks + transferPause;
                    transferPause = Math.min(2 * transferPause, 8 * STALLED_TICKS);
                    succession.transfer(consensus, successor, reason);
                });
    }

    /** Before its first sync, the log creates files and loads classes. */
    private boolean hasLogWaited(LogProgress log, int limitTicks) {
        return sync.waitingTicks() >= (log.synced() > 0 ? limitTicks : FLUSH_STALLED_TICKS);
    }

    private Optional<String> describeStall(LogProgress log, boolean storageFull) {
        // First, because on a small machine a blocked apply lane can also hold the log's thread.
        if (apply.isStalled()) {
            String heap = memory.isFull() && !storageFull
                    ? "the heap is nearly full: compact the history, enlarge the heap, or "
                    : "";
            return Optional.of("no entries are being applied; " + heap + remedy(storageFull, "storage"));
        }
        if (hasLogWaited(log, STALLED_TICKS)) {
            return Optional.of("the log completes no sync; " + remedy(log.lacksSpace(), "log"));
        }
        return flush.isStalled()
                ? Optional.of("the storage completes no flush; " + remedy(storageFull, "storage"))
                : Optional.empty();
    }

    private static String remedy(boolean full, String owner) {
        return (full ? "free space on the " : "check the ") + owner + "'s disk";
    }
}

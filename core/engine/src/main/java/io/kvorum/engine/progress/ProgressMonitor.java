package io.kvorum.engine.progress;

import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.kvorumpb.MemberProgress;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.LogProgress;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.state.cluster.ClusterState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows whether this member makes progress in syncing its log, applying entries and flushing its storage, with any consensus and storage.
 * A stalled leader transfers leadership to a member that is not slow. The monitor has its own lane and never touches a disk.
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
    private final PeerTransport transport;
    private final StateMemory memory;
    private final PeerReports peers;
    private final Lane lane;
    private final Duration interval;
    private final Stage sync = new Stage(STALLED_TICKS);
    private final Stage apply = new Stage(STALLED_TICKS);
    private final Stage flush = new Stage(FLUSH_STALLED_TICKS);
    private final WorkCount probes = new WorkCount();
    private final Signal probe;
    private volatile Optional<String> stall = Optional.empty();
    private volatile boolean closed;
    private long ticks;
    private long slowUntil;
    private long nextTransfer;
    private MemberId lastSuccessor;

    /**
     * What the monitor samples. None of these may block.
     *
     * @param applySteps grows while one long entry is being applied
     */
    public record Sources(
            Consensus consensus, WorkCount flushes, LongSupplier applySteps, BooleanSupplier storageLacksSpace) {}

    /** @param transport not started yet */
    public ProgressMonitor(
            EngineConfig config,
            NodeRuntime runtime,
            Lane applyLane,
            ClusterState cluster,
            PeerTransport transport,
            StateMemory memory) {
        this.self = config.member().id();
        this.lastSuccessor = self;
        this.runtime = runtime;
        this.cluster = cluster;
        this.transport = transport;
        this.memory = memory;
        this.lane = runtime.lane("progress", 4);
        this.interval = Duration.ofMillis(Math.max(
                        PERIOD_MILLISECONDS_MIN,
                        config.timing().electionTimeout().toMillis())
                / PERIOD_TICKS);
        this.probe = applyLane.signal(probes::finish);
        PeerChannel channel = transport.channel(PeerReports.CHANNEL);
        this.peers = new PeerReports(self, cluster, channel);
        channel.receive(peers);
        runtime.metrics()
                .gauge(
                        "kvorum_member_stalled",
                        "1 while this member makes no progress in syncing, applying or flushing.",
                        () -> stall.isPresent() ? 1 : 0);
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

    /** Once, after consensus has started. */
    public void start(Sources sources) {
        runtime.schedule(lane, Duration.ZERO, () -> tick(sources));
    }

    /** Why this member is stalled; empty if it is not. Any thread. */
    public Optional<String> stall() {
        return stall;
    }

    /** Why writes are rejected for lack of heap; empty if they are not. Any thread. */
    public Optional<String> memoryShortage() {
        return memory.isFull() ? Optional.of(memory.describeFull()) : Optional.empty();
    }

    /** The cluster's alarms, and the one for a {@link #memoryShortage}. Any thread. */
    public List<AlarmMember> alarms() {
        return memory.withAlarm(cluster.view().alarms());
    }

    /** Why any member is stalled, according to its latest report. Any thread. */
    public Optional<String> stallOf(MemberId member) {
        return member.equals(self)
                ? stall
                : Optional.of(peers.of(member).getStall()).filter(reason -> !reason.isEmpty());
    }

    @Override
    public void close() {
        closed = true;
    }

    private void tick(Sources sources) {
        if (closed) {
            return;
        }
        ticks++;
        sample(sources);
        if (stall.isPresent() && ticks >= nextTransfer) {
            handOver(sources.consensus());
        }
        if (ticks % PERIOD_TICKS == 0
                && cluster.view().members().size() > 1
                && sources.consensus().readOnlyReason().isEmpty()) {
            peers.broadcast(MemberProgress.newBuilder()
                    .setStall(stall.orElse(""))
                    .setSlow(ticks < slowUntil)
                    .setStateMemoryBytes(memory.ownLimit())
                    .build());
        }
        memory.update(peers);
        runtime.schedule(lane, interval, () -> tick(sources));
    }

    private void sample(Sources sources) {
        LogProgress log = sources.consensus().logProgress();
        boolean storageFull = sources.storageLacksSpace().getAsBoolean();
        sync.tick(log.requested(), log.synced());
        flush.tick(sources.flushes().begun(), sources.flushes().finished());
        // The apply lane also runs compactions and timers, so it is probed whether or not entries are waiting.
        apply.tick(Long.MAX_VALUE, probes.finished() + sources.applySteps().getAsLong());
        probe.raise();
        if (sync.isSlow() || apply.isSlow() || flush.isSlow() || log.lacksSpace() || storageFull) {
            slowUntil = ticks + SLOW_TICKS;
        }
        Optional<String> before = stall;
        stall = describeStall(log, storageFull);
        if (stall.isPresent() && before.isEmpty()) {
            LOG.warn("this member is stalled and reports that it is not ready: {}", stall.get());
        } else if (stall.isEmpty() && before.isPresent()) {
            LOG.info("this member is making progress again");
        }
    }

    private Optional<String> describeStall(LogProgress log, boolean storageFull) {
        // First, because on a small machine a blocked apply lane can also hold the log's thread.
        if (apply.isStalled()) {
            String heap = memory.isFull() && !storageFull
                    ? "the heap is nearly full: compact the history, enlarge the heap, or "
                    : "";
            return Optional.of("no entries are being applied; " + heap + remedy(storageFull, "storage"));
        }
        // Before its first sync, the log creates files and loads classes.
        if (sync.isStalled() && (log.synced() > 0 || sync.waitingTicks() >= FLUSH_STALLED_TICKS)) {
            return Optional.of("the log completes no sync; " + remedy(log.lacksSpace(), "log"));
        }
        return flush.isStalled()
                ? Optional.of("the storage completes no flush; " + remedy(storageFull, "storage"))
                : Optional.empty();
    }

    private static String remedy(boolean full, String owner) {
        return (full ? "free space on the " : "check the ") + owner + "'s disk";
    }

    private void handOver(Consensus consensus) {
        ConsensusStatus status = consensus.status();
        if (status.role() != ConsensusStatus.Role.LEADER) {
            return;
        }
        Optional<MemberId> successor = cluster.view().voters().stream()
                .map(voter -> new MemberId(voter.getID()))
                .filter(id -> !id.equals(self) && !peers.of(id).getSlow())
                .filter(id ->
                        transport.peerState(id).filter(PeerState::connected).isPresent())
                .max(Comparator.<MemberId>comparingLong(id -> matchIndex(status, id))
                        .thenComparing(id -> !id.equals(lastSuccessor)));
        if (successor.isPresent()) {
            // Writes wait during a transfer, so one that fails is not repeated at once.
            nextTransfer = ticks + STALLED_TICKS;
            lastSuccessor = successor.get();
            LOG.info("transferring leadership to member {}, because this member is stalled", lastSuccessor);
            consensus.transferLeadership(lastSuccessor);
        }
    }

    private static long matchIndex(ConsensusStatus status, MemberId id) {
        return status.peers().stream()
                .filter(peer -> peer.id().equals(id))
                .mapToLong(ConsensusStatus.Peer::matchIndex)
                .sum();
    }
}

package io.kvorum.engine.export;

import io.kvorum.engine.component.Component;
import io.kvorum.engine.hold.Holds;
import io.kvorum.engine.read.CaughtUp;
import io.kvorum.engine.read.ReadGate;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's exporters, their history and their acknowledged positions. Apply lane, unless a method says otherwise.
 *
 * <p>Positions do not go through the log. Members send them to each other, and each saves the highest that it knows. That
 * needs no consensus, because an acknowledgement stays true and an old one only causes duplicates. So an idle cluster writes nothing, the
 * replicated state is the same with and without exporters, and members of earlier releases just drop the messages.
 */
public final class Exports implements Component {
    /** The peer channel for acknowledged positions. */
    public static final String CHANNEL = "export";

    private static final Logger LOG = LoggerFactory.getLogger(Exports.class);
    private static final Duration TICK = Duration.ofMillis(500);

    private final NodeRuntime runtime;
    private final Lane lane;
    private final MemberId self;
    private final ReplicatedState state;
    private final PeerChannel channel;
    private final BooleanSupplier eraPending;
    private final ExportHistory history;
    private final PositionFile file;
    private final Map<String, Exporter> exporters;
    private final List<ExporterDriver> drivers;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private volatile @Nullable ReadGate gate;
    private volatile long historyBytes;
    private Map<String, ExportPosition> saved;
    private long appendedBytes;
    private boolean finishing;

    /** The term in which this member leads, while its sessions wait for an era; otherwise 0. */
    private long postponedTerm;

    /** Reads the saved positions, which blocks for the disk. Called before the first entry is applied. */
    public Exports(
            ExportSettings settings,
            NodeRuntime runtime,
            Lane lane,
            MemberId self,
            ReplicatedState state,
            Holds holds,
            PeerChannel channel,
            BooleanSupplier eraPending) {
        this.runtime = runtime;
        this.lane = lane;
        this.self = self;
        this.state = state;
        this.channel = channel;
        this.eraPending = eraPending;
        this.history = new ExportHistory(position(state), settings.historyBytes());
        this.file = new PositionFile(settings.positions(), runtime.lane("export-positions", 16, LaneKind.WAITING));
        ExporterDriver.Shared shared = new ExporterDriver.Shared(
                runtime, lane, state, holds, history, this::barrier, this::announce, this::onIdle);
        this.exporters = new TreeMap<>(settings.exporters());
        this.drivers = exporters.entrySet().stream()
                .map(named -> new ExporterDriver(named.getKey(), named.getValue(), shared, settings.historyBytes()))
                .toList();
        this.saved = file.load();
        learn(saved);
        runtime.metrics()
                .gauge(
                        "kvorum_export_history_bytes",
                        "Memory used by entries retained for exporters.",
                        () -> historyBytes);
    }

    private static ExportPosition position(ReplicatedState state) {
        AppliedState applied = state.applied();
        return new ExportPosition(
                applied.index(), applied.term(), state.keys().currentRevision(), state.wallMilliseconds());
    }

    /** Lets each exporter that has no position refuse data that a tool has created. On the starting thread, before {@link #start}. */
    public void checkRestored() {
        boolean hasPeers = state.cluster().membership().members().size() > 1;
        exporters.forEach((name, exporter) -> {
            if (history.end().index() > 0 && !saved.containsKey(name)) {
                ExporterResults.checkRestored(name, exporter, history.end(), hasPeers);
            }
        });
    }

    /** One sentence, without its full stop, for each exporter that has stopped. Any thread. */
    public List<String> problems() {
        return drivers.stream().flatMap(driver -> driver.problem().stream()).toList();
    }

    /** Starts the periodic work. Called once, on the starting thread, before consensus starts. */
    public void start(ReadGate readGate) {
        gate = readGate;
        runtime.scheduleTick(lane, TICK, this::tick);
    }

    private CompletionStage<Void> barrier() {
        return CaughtUp.await(runtime, lane, Objects.requireNonNull(gate));
    }

    /**
     * Retains an entry that has just been executed.
     *
     * @param changes those of the current batch so far; an entry changes keys in at most one revision
     */
    public void retain(CommittedEntry entry, List<RevisionChanges> changes) {
        ExportPosition position = position(state);
        RevisionChanges own = position.revision() > history.end().revision()
                        && !changes.isEmpty()
                        && changes.get(changes.size() - 1).revision() == position.revision()
                ? changes.get(changes.size() - 1)
                : new RevisionChanges(position.revision(), List.of());
        appendedBytes += history.append(position, entry, own, runtime.clock().nanoseconds());
    }

    @Override
    public void onApplied(List<RevisionChanges> changes) {
        for (ExporterDriver driver : drivers) {
            driver.onAppended(appendedBytes);
        }
        appendedBytes = 0;
        if (postponedTerm != 0) {
            onLeading(postponedTerm);
        }
        release(); // Entries kept until the next tick would survive a young collection, which copies them.
    }

    private void release() {
        long index = history.end().index();
        for (ExporterDriver driver : drivers) {
            index = Math.min(index, driver.releasableIndex());
        }
        history.release(index);
        historyBytes = history.bytes();
    }

    @Override
    public void onReset() {
        history.reset(position(state));
    }

    @Override
    public void onLeading(long term) {
        postponedTerm = eraPending.getAsBoolean() ? term : 0;
        drivers.forEach(driver -> driver.lead(finishing || postponedTerm != 0 ? 0 : term));
    }

    @Override
    public void onFollowing() {
        onLeading(0);
    }

    /** A new leader that has just restarted may know only an old position. */
    @Override
    public void onLeaderChanged(Optional<MemberId> leader) {
        announce();
    }

    private void tick() {
        announce();
        save();
        release();
        drivers.forEach(ExporterDriver::updateMeters);
        runtime.scheduleTick(lane, TICK, this::tick);
    }

    /** Unchanged positions are repeated for members that have joined or missed a message. */
    private void announce() {
        Map<String, ExportPosition> known = positions(ExporterDriver::plausible);
        if (!known.isEmpty()) {
            Bytes message = PositionCodec.encode(known);
            for (Member member : state.cluster().membership().members()) {
                if (!member.id().equals(self)) {
                    channel.send(member.id(), PeerChannel.Urgency.BULK, message);
                }
            }
        }
    }

    /** Receives another member's positions. Any thread. */
    public void onMessage(MemberId from, Bytes message) {
        try {
            Map<String, ExportPosition> positions = PositionCodec.decode(message);
            lane.offer(() -> learn(positions)); // If the lane is full, the next message repeats them.
        } catch (IOException malformed) {
            LOG.debug("ignoring the exporter positions of member {}: {}", from, malformed.toString());
        }
    }

    private void learn(Map<String, ExportPosition> positions) {
        drivers.forEach(
                driver -> Optional.ofNullable(positions.get(driver.name())).ifPresent(driver::learn));
    }

    private void save() {
        Map<String, ExportPosition> current = positions(ExporterDriver::acknowledged);
        if (!current.equals(saved)) {
            saved = current;
            file.save(current);
        }
    }

    private Map<String, ExportPosition> positions(Function<ExporterDriver, Optional<ExportPosition>> which) {
        Map<String, ExportPosition> positions = new TreeMap<>();
        drivers.forEach(driver -> which.apply(driver).ifPresent(position -> positions.put(driver.name(), position)));
        return positions;
    }

    /**
     * Exports the remaining entries, ends the sessions and saves the positions. Any thread, after consensus has stopped.
     *
     * @return never completes if an exporter is blocked, so the caller needs a timeout
     */
    public CompletionStage<Void> finish() {
        runtime.schedule(lane, Duration.ZERO, () -> {
            LOG.info(
                    "stopping the exporters at revision {}, index {}",
                    history.end().revision(),
                    history.end().index());
            finishing = true;
            onFollowing();
            onIdle();
        });
        return finished;
    }

    private void onIdle() {
        if (finishing) {
            save();
            if (drivers.stream().noneMatch(ExporterDriver::hasSession)) {
                file.afterSaving(() -> finished.complete(null));
            }
        }
    }

    /** Closes the snapshots of sessions that have not ended, before the storage is closed. Any thread. */
    public void closeSnapshots() {
        drivers.forEach(ExporterDriver::closeSnapshots);
    }
}

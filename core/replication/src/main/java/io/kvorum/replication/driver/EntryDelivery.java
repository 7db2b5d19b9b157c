package io.kvorum.replication.driver;

import io.kvorum.replication.driver.log.LogBacklog;
import io.kvorum.replication.driver.log.RecordedEntries;
import io.kvorum.replication.driver.mail.Mailbox;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.outcome.LeaderView;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * Gives committed entries to the machine, on its lane, in batches, and asks it from time to time to become durable, so
 * that the log can be released.
 */
final class EntryDelivery {
    /** Entries that may wait here; further ones wait in the core. */
    private static final int WAITING_MAX = 8192;

    private static final long WAITING_BYTES_MAX = 4 << 20;
    private static final int BATCH_ENTRIES_MAX = 1000;
    private static final long BATCH_BYTES_MAX = 1 << 20;
    /** What a restart may have to apply again. */
    private static final long DURABLE_AFTER_BYTES = 64 << 20;

    private static final Duration DURABLE_INTERVAL = Duration.ofSeconds(10);

    private final NodeRuntime runtime;
    private final ReplicatedStateMachine machine;
    private final long durableAfterEntries;
    private final long durableAfterBytes;
    private final Signal protocol;
    private final LongConsumer onDurable;
    private final Signal signal;
    private final Mailbox<LogEntry> waiting = new Mailbox<>(WAITING_MAX);
    private final AtomicLong waitingBytes = new AtomicLong();
    private final LogBacklog backlog;
    private final AtomicBoolean becomingDurable = new AtomicBoolean();
    private volatile LeaderView view;
    private volatile boolean roomWanted;
    private volatile boolean stopped;
    private volatile long appliedIndex;
    private volatile long logDurableIndex;
    private volatile long flushedIndex;
    private volatile boolean flushWanted;

    /** The last entry that was queued. Protocol lane. */
    private long queuedIndex;

    private LeaderView toldView;
    private long askedIndex;
    private long bytesSinceAsked;
    private List<CommittedEntry> batch = new ArrayList<>();
    private volatile Takeover takeover;
    private Takeover running;

    /** A snapshot that the machine takes over. */
    private static final class Takeover {
        private final SnapshotMeta meta;
        private final SnapshotSink sink;
        private final Runnable whenDurable;
        private volatile boolean installed;

        Takeover(SnapshotMeta meta, SnapshotSink sink, Runnable whenDurable) {
            this.meta = meta;
            this.sink = sink;
            this.whenDurable = whenDurable;
        }
    }

    EntryDelivery(
            NodeRuntime runtime,
            ReplicatedStateMachine machine,
            long appliedIndex,
            LogBacklog backlog,
            long durableAfterEntries,
            long unflushedBytesMax,
            Signal protocol,
            LongConsumer onDurable) {
        this.runtime = runtime;
        this.machine = machine;
        this.appliedIndex = appliedIndex;
        this.askedIndex = appliedIndex;
        this.flushedIndex = appliedIndex;
        this.logDurableIndex = backlog.lastIndex();
        this.backlog = backlog;
        this.durableAfterEntries = durableAfterEntries;
        this.durableAfterBytes = Math.min(DURABLE_AFTER_BYTES, unflushedBytesMax);
        this.protocol = protocol;
        this.onDurable = onDurable;
        this.signal = machine.lane().signal(this::work);
    }

    void start() {
        backlog.start(signal);
        runtime.schedule(machine.lane(), DURABLE_INTERVAL, this::durableInterval);
    }

    void stop() {
        stopped = true;
    }

    /** How many entries are taken now; when there is no room, the protocol lane is woken up as soon as there is. */
    int room() {
        int room = freeSlots();
        roomWanted = room == 0;
        // Looked at again: what was taken before room was known to be wanted has woken nobody up.
        return roomWanted ? freeSlots() : room;
    }

    private int freeSlots() {
        return waitingBytes.get() < WAITING_BYTES_MAX ? WAITING_MAX - waiting.size() : 0;
    }

    /** Requests a flush ahead of the schedule, so that the log can be truncated. Any thread. */
    void flushSoon() {
        flushWanted = true;
        signal.raise();
    }

    /** Entries that wait. Any thread. */
    int waiting() {
        return waiting.size();
    }

    /** Takes entries; only the protocol lane, and no more than there is room for. */
    void apply(List<LogEntry> entries) {
        long bytes = 0;
        for (LogEntry entry : entries) {
            if (!waiting.offer(entry)) {
                throw new IllegalStateException("the delivery queue cannot hold this many entries");
            }
            queuedIndex = entry.index();
            bytes += entry.bytes();
        }
        waitingBytes.addAndGet(bytes);
        signal.raise();
    }

    /** Whether the machine accepts entries that are not durable in the log. */
    boolean canApplyAhead() {
        return machine.canApplyAhead();
    }

    /** The log is durable up to this index. Only the protocol lane, before it queues the entries concerned. */
    void logDurable(long index) {
        long before = logDurableIndex;
        if (index > before) {
            logDurableIndex = index;
            if (queuedIndex > before) {
                signal.raise();
            }
        }
    }

    /**
     * Has a sealed snapshot taken over, when everything is applied that was given before; nothing more is given until
     * {@code whenDurable} was called, on any thread. Only the protocol lane.
     */
    void install(SnapshotMeta meta, SnapshotSink sink, Runnable whenDurable) {
        takeover = new Takeover(meta, sink, whenDurable);
        signal.raise();
    }

    void leaderChanged(LeaderView newView) {
        view = newView;
        signal.raise();
    }

    long appliedIndex() {
        return appliedIndex;
    }

    private void work() {
        if (stopped) {
            return;
        }
        tellLeader();
        long bytes = 0;
        int count = 0;
        long leadingTerm = 0;
        boolean replaying = !backlog.isDone();
        while (count < BATCH_ENTRIES_MAX && bytes < BATCH_BYTES_MAX && leadingTerm == 0) {
            LogEntry entry = replaying ? backlog.poll() : waiting.poll();
            if (entry == null) {
                break;
            }
            batch.add(RecordedEntries.committed(entry));
            bytes += entry.bytes();
            count++;
            if (entry.kind() == LogEntry.Kind.BLANK && leads(entry.term())) {
                leadingTerm = entry.term();
            }
        }
        // After the entries were taken, so that those of a fast log never count as ahead of it.
        machine.onLogDurable(logDurableIndex);
        if (count > 0) {
            waitingBytes.addAndGet(replaying ? 0 : -bytes);
            applyBatch(bytes);
        }
        if (leadingTerm != 0) {
            machine.onLeading(leadingTerm);
        }
        takeOver();
        askForDurability();
        if (replaying ? count > 0 : !waiting.isEmpty()) {
            signal.raise();
        }
    }

    private void takeOver() {
        if (takeover != null && backlog.isDone() && waiting.isEmpty() && running == null) {
            running = takeover;
            takeover = null;
            machine.onLogDurable(logDurableIndex);
            beginInstall(running);
        }
        if (running != null && running.installed && becomingDurable.compareAndSet(false, true)) {
            endInstall(running);
            running = null;
        }
    }

    private void beginInstall(Takeover begun) {
        begun.sink.install().whenComplete((nothing, failure) -> {
            if (failure == null) {
                begun.installed = true;
                signal.raise();
            } else if (!stopped) {
                runtime.halt("failed to install the snapshot received from another member", failure);
            }
        });
    }

    /** The log is told only of what cannot get lost any more. */
    private void endInstall(Takeover ended) {
        AppliedState now = machine.applied();
        if (now.index() != ended.meta.index() || now.term() != ended.meta.term()) {
            throw new IllegalStateException("the state machine installed " + ended.meta + " but is at " + now);
        }
        appliedIndex = now.index();
        makeDurableNow((index, failure) -> {
            if (failure == null && index >= ended.meta.index()) {
                ended.whenDurable.run();
            } else {
                runtime.halt("failed to flush the snapshot received from another member", failure);
            }
        });
    }

    private void applyBatch(long bytes) {
        List<CommittedEntry> entries = batch;
        batch = new ArrayList<>(entries.size());
        machine.apply(entries);
        appliedIndex = entries.get(entries.size() - 1).index();
        bytesSinceAsked += bytes;
        if (roomWanted) {
            protocol.raise();
        }
    }

    private boolean leads(long term) {
        LeaderView now = view;
        return now != null && now.role() == ConsensusStatus.Role.LEADER && now.term() == term;
    }

    private void tellLeader() {
        LeaderView now = view;
        boolean news = now != null
                && (toldView == null || !now.leader().equals(toldView.leader()) || now.term() != toldView.term());
        if (news) {
            toldView = now;
            machine.onLeaderChanged(now.leader(), now.term());
        }
    }

    private void durableInterval() {
        if (!stopped) {
            if (hasUnflushed() && running == null) {
                makeDurable();
            }
            runtime.schedule(machine.lane(), DURABLE_INTERVAL, this::durableInterval);
        }
    }

    /** A flush leaves out the entries that were applied ahead of the log. */
    private boolean hasUnflushed() {
        return Math.min(appliedIndex, logDurableIndex) > flushedIndex;
    }

    private void askForDurability() {
        boolean due = appliedIndex - askedIndex >= durableAfterEntries || bytesSinceAsked >= durableAfterBytes;
        if (flushWanted) {
            flushWanted = false;
            due |= hasUnflushed();
        }
        if (due && running == null) {
            makeDurable();
        }
    }

    private void makeDurable() {
        if (becomingDurable.compareAndSet(false, true)) {
            // A failure means that the node stops; the machine has seen to that.
            makeDurableNow((index, failure) -> {});
        }
    }

    private void makeDurableNow(BiConsumer<Long, Throwable> then) {
        askedIndex = appliedIndex;
        bytesSinceAsked = 0;
        CompletionStage<Long> durable = machine.makeDurable();
        durable.whenComplete((index, failure) -> {
            if (failure == null) {
                flushedIndex = index;
                onDurable.accept(index);
            }
            becomingDurable.set(false);
            then.accept(index, failure);
            signal.raise();
        });
    }
}

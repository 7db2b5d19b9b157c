package io.kvorum.journal;

import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Delivers entries, leader changes and snapshots to the state machine, in order and on its lane, and periodically asks
 * it to flush. The journal lane starts to read entries or to append proposals only while {@link #hasRoom} is true.
 */
final class EntryDelivery {
    private static final long WAITING_BYTES_MAX = 32 << 20;
    /** Maximum number of steps per task, so that other tasks on the lane are not starved. */
    private static final int STEPS_MAX = 16;

    private static final long DURABLE_AFTER_BYTES = 64 << 20;
    private static final Duration DURABLE_INTERVAL = Duration.ofSeconds(10);

    /** A queued call of the state machine. */
    private sealed interface Step {
        /** @param bytes approximate size of the entries in memory */
        record Apply(List<CommittedEntry> entries, long bytes) implements Step {}

        record Leader(Optional<MemberId> leader, long term) implements Step {}

        record Leading(long term) implements Step {}

        record Install(SnapshotMeta meta, SnapshotSink sink, Runnable before, Runnable whenDone) implements Step {}
    }

    private final NodeRuntime runtime;
    private final ReplicatedStateMachine machine;
    private final Signal signal;
    private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final Runnable onRoom;
    private volatile Runnable onDurable = () -> {};
    private volatile boolean roomWanted;
    private volatile boolean stopped;
    private volatile boolean installing;
    private volatile boolean flushing;
    private volatile long durable;
    // State machine lane only
    private long bytesSinceFlush;

    /** @param onRoom wakes the journal lane when entries were applied after {@link #hasRoom} found the queue full */
    EntryDelivery(NodeRuntime runtime, ReplicatedStateMachine machine, Runnable onRoom) {
        this.runtime = runtime;
        this.machine = machine;
        this.onRoom = onRoom;
        this.signal = machine.lane().signal(this::work);
    }

    /** @param onFlushed runs when {@link #durable} has advanced */
    void start(Runnable onFlushed) {
        onDurable = onFlushed;
        runtime.schedule(machine.lane(), DURABLE_INTERVAL, this::flushPeriodically);
    }

    void stop() {
        stopped = true;
    }

    /** Whether the queue accepts more entries; if not, the journal lane is woken when it has room again. */
    boolean hasRoom() {
        if (waitingBytes.get() < WAITING_BYTES_MAX) {
            return true;
        }
        roomWanted = true;
        // Checked again: entries applied before the flag was set did not wake the journal lane
        return waitingBytes.get() < WAITING_BYTES_MAX;
    }

    void apply(List<CommittedEntry> entries, long bytes) {
        waitingBytes.addAndGet(bytes);
        add(new Step.Apply(entries, bytes));
    }

    void leaderChanged(Optional<MemberId> leader, long term) {
        add(new Step.Leader(leader, term));
    }

    void leading(long term) {
        add(new Step.Leading(term));
    }

    /** Installs a sealed snapshot. Runs {@code before} first, and {@code whenDone} after a successful installation. */
    void install(SnapshotMeta meta, SnapshotSink sink, Runnable before, Runnable whenDone) {
        add(new Step.Install(meta, sink, before, whenDone));
    }

    /** The last entry that the state machine has reported as durable. */
    long durable() {
        return durable;
    }

    private void add(Step step) {
        steps.add(step);
        signal.raise();
    }

    private void work() {
        for (int done = 0; done < STEPS_MAX && !stopped && !installing; done++) {
            Step step = steps.poll();
            if (step == null) {
                return;
            }
            deliver(step);
        }
        if (!steps.isEmpty() && !stopped && !installing) {
            signal.raise();
        }
    }

    private void deliver(Step step) {
        if (step instanceof Step.Apply apply) {
            machine.apply(apply.entries());
            bytesSinceFlush += apply.bytes();
            waitingBytes.addAndGet(-apply.bytes());
            if (roomWanted) {
                roomWanted = false;
                onRoom.run();
            }
            if (bytesSinceFlush >= DURABLE_AFTER_BYTES) {
                makeDurable();
            }
        } else if (step instanceof Step.Leader change) {
            machine.onLeaderChanged(change.leader(), change.term());
        } else if (step instanceof Step.Leading leading) {
            machine.onLeading(leading.term());
        } else if (step instanceof Step.Install install) {
            installing = true;
            install.before().run();
            install.sink().install().whenComplete((nothing, failure) -> installed(install, failure));
        }
    }

    private void installed(Step.Install install, Throwable failure) {
        installing = false;
        if (failure == null) {
            install.whenDone().run();
            signal.raise();
        } else if (!stopped) {
            runtime.halt(
                    "cannot install the snapshot of entry " + install.meta().index() + " from the journal", failure);
        }
    }

    private void flushPeriodically() {
        if (!stopped) {
            if (!installing) {
                makeDurable();
            }
            runtime.schedule(machine.lane(), DURABLE_INTERVAL, this::flushPeriodically);
        }
    }

    private void makeDurable() {
        if (!flushing && bytesSinceFlush > 0) {
            flushing = true;
            bytesSinceFlush = 0;
            machine.makeDurable().whenComplete((index, failure) -> {
                flushing = false;
                if (failure == null) {
                    durable = index;
                    onDurable.run();
                }
                // On failure, the state machine itself stops the node
            });
        }
    }
}

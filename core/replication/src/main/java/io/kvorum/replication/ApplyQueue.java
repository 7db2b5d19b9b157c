package io.kvorum.replication;

import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;

/**
 * Delivers entries, leader changes and snapshots to the state machine, in order and on its lane, and periodically asks it to make its
 * state durable. It serves algorithms that keep their log themselves. Any thread.
 *
 * <p>The caller bounds the queue: a lane checks {@link #hasRoom}, and a thread that may block calls {@link #awaitRoom}.
 * Experimental until a third protocol, besides Raft and Paxos, uses it unchanged.
 */
@Experimental
public final class ApplyQueue {
    private static final long WAITING_BYTES_MAX = 32 << 20;
    private static final int BATCH_MAX = 1_000;
    private static final long DURABLE_AFTER_BYTES = 64 << 20;
    private static final Duration DURABLE_INTERVAL = Duration.ofSeconds(10);

    /** A queued call of the state machine. */
    private sealed interface Step {
        /** @param bytes approximate size of the entries in memory */
        record Apply(List<CommittedEntry> entries, long bytes) implements Step {}

        record LeaderChanged(Optional<MemberId> leader, long term) implements Step {}

        record BecameLeader(long term) implements Step {}

        record Install(SnapshotMeta meta, SnapshotSink sink, Runnable before, CompletableFuture<Void> done)
                implements Step {}
    }

    private final NodeRuntime runtime;
    private final ReplicatedStateMachine machine;
    private final long durableAfterEntries;
    private final long waitingBytesMax;
    private final Signal signal;
    private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
    // Guarded by this
    private long waitingBytes;
    private boolean roomWanted;
    private volatile boolean stopped;
    private volatile boolean installing;
    private volatile boolean flushing;
    private volatile long durable;
    private volatile Runnable onRoom = () -> {};
    private volatile LongConsumer onDurable = index -> {};
    // State machine lane only
    private long applied;
    private long bytesSinceFlush;
    private long entriesSinceFlush;

    /**
     * Creates the queue.
     *
     * @param durableAfterEntries the number of applied entries that causes a flush
     */
    public ApplyQueue(
            NodeRuntime runtime, ReplicatedStateMachine machine, AppliedState applied, long durableAfterEntries) {
        this.runtime = runtime;
        this.machine = machine;
        this.applied = applied.index();
        this.durableAfterEntries = durableAfterEntries;
        this.waitingBytesMax =
                Math.min(WAITING_BYTES_MAX, runtime.clientMemory().bytesMax() / 6);
        this.signal = machine.lane().signal(this::work);
    }

    /**
     * Starts the periodic flushes.
     *
     * @param onRoom runs when entries were applied after {@link #hasRoom} returned false
     * @param onDurable receives the index up to which the state machine is durable
     */
    public void start(Runnable onRoom, LongConsumer onDurable) {
        this.onRoom = onRoom;
        this.onDurable = onDurable;
        runtime.schedule(machine.lane(), DURABLE_INTERVAL, this::flushPeriodically);
    }

    /** Stops delivering queued steps, and releases blocked threads. */
    public synchronized void stop() {
        stopped = true;
        notifyAll();
    }

    public synchronized boolean hasRoom() {
        boolean full = waitingBytes >= waitingBytesMax;
        roomWanted |= full;
        return !full;
    }

    public synchronized void awaitRoom() throws InterruptedException {
        while (waitingBytes >= waitingBytesMax && !stopped) {
            wait();
        }
    }

    /** Queues consecutive entries, which take about {@code bytes} of memory. */
    public void apply(List<CommittedEntry> entries, long bytes) {
        synchronized (this) {
            waitingBytes += bytes;
        }
        add(new Step.Apply(entries, bytes));
    }

    /** The last entry that the state machine has reported as durable. */
    public long durable() {
        return durable;
    }

    public void leaderChanged(Optional<MemberId> leader, long term) {
        add(new Step.LeaderChanged(leader, term));
    }

    public void leading(long term) {
        add(new Step.BecameLeader(term));
    }

    /** Queues the installation of a sealed snapshot, which replaces the state. {@code before} runs on the lane just before that. */
    public CompletableFuture<Void> install(SnapshotMeta meta, SnapshotSink sink, Runnable before) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        add(new Step.Install(meta, sink, before, done));
        return done;
    }

    private void add(Step step) {
        steps.add(step);
        signal.raise();
    }

    private void work() {
        List<CommittedEntry> batch = new ArrayList<>();
        long bytes = 0;
        while (!stopped && !installing && batch.size() < BATCH_MAX) {
            Step step = steps.peek();
            if (step instanceof Step.Apply apply) {
                steps.remove();
                bytes += apply.bytes();
                for (CommittedEntry entry : apply.entries()) {
                    // An installed snapshot may already include the entry
                    if (entry.index() > applied + batch.size()) {
                        batch.add(entry);
                    }
                }
            } else if (step == null || !batch.isEmpty()) {
                break;
            } else {
                steps.remove();
                deliver(step);
            }
        }
        applyBatch(batch, bytes);
        if (!steps.isEmpty() && !stopped && !installing) {
            signal.raise();
        }
    }

    private void applyBatch(List<CommittedEntry> batch, long bytes) {
        if (!batch.isEmpty()) {
            machine.apply(batch);
            applied += batch.size();
            entriesSinceFlush += batch.size();
            bytesSinceFlush += bytes;
        }
        if (bytes > 0 && free(bytes)) {
            onRoom.run();
        }
        if (entriesSinceFlush >= durableAfterEntries || bytesSinceFlush >= DURABLE_AFTER_BYTES) {
            makeDurable();
        }
    }

    /** Returns whether a caller of {@link #hasRoom} is waiting. */
    private synchronized boolean free(long bytes) {
        waitingBytes -= bytes;
        notifyAll();
        boolean wanted = roomWanted;
        roomWanted = false;
        return wanted;
    }

    private void deliver(Step step) {
        if (step instanceof Step.LeaderChanged change) {
            machine.onLeaderChanged(change.leader(), change.term());
        } else if (step instanceof Step.BecameLeader leading) {
            machine.onLeading(leading.term());
        } else if (step instanceof Step.Install install) {
            if (install.meta().index() <= applied) {
                install.sink().abort();
                install.done().complete(null);
                return;
            }
            installing = true;
            install.before().run();
            install.sink().install().whenComplete((nothing, failure) -> installed(install, failure));
        }
    }

    private void installed(Step.Install install, Throwable failure) {
        if (failure != null) {
            if (!stopped) {
                runtime.halt(
                        "cannot install the snapshot at index " + install.meta().index(), failure);
            }
            install.done().completeExceptionally(failure);
            return;
        }
        // Delivery resumes only after the applied index has been updated on the lane
        Signal resume = machine.lane().signal(() -> {
            applied = install.meta().index();
            installing = false;
            install.done().complete(null);
            signal.raise();
        });
        resume.raise();
    }

    private void flushPeriodically() {
        if (!stopped) {
            makeDurable();
            runtime.schedule(machine.lane(), DURABLE_INTERVAL, this::flushPeriodically);
        }
    }

    private void makeDurable() {
        if (!flushing && !installing && entriesSinceFlush > 0) {
            flushing = true;
            bytesSinceFlush = 0;
            entriesSinceFlush = 0;
            machine.makeDurable().whenComplete((index, failure) -> {
                flushing = false;
                if (failure == null) {
                    durable = index;
                    onDurable.accept(index);
                }
                // On failure, the state machine itself stops the node
            });
        }
    }
}

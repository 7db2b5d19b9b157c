package io.kvorum.engine.apply;

import io.kvorum.engine.admission.Outcomes;
import io.kvorum.engine.admission.Pending;
import io.kvorum.engine.component.Component;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.read.ReadLanes;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.mvcc.MvccStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Removes what a compaction leaves below, in small steps between the writes (R104), and answers those who asked to wait
 * for it. Apply lane, but for the hash of the history, which is computed on a read lane before the first step (R314).
 */
final class CompactionRunner {
    /** The hash reads every value, so a larger storage computes it only for the compaction hash check. */
    private static final long ALWAYS_HASHED_BYTES_MAX = 32L << 20;

    private final EngineConfig config;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final StorageBackend backend;
    private final MvccStore store;
    private final ReadLanes readLanes;
    private final Durability durability;
    private final BooleanSupplier mustPause;
    private final Runnable awaitStorage;
    private final Supplier<Component> components;
    private final List<Pending<?, ?>> waiters = new ArrayList<>();
    private final WriteBatch batch = new WriteBatch();
    private final CompactionMeters meters;
    private boolean running;

    /** Whether {@link #waiters} has any, for other threads. */
    private volatile boolean awaited;

    /** The compaction revision up to which the components have allowed the removal. */
    private long allowed = -1;

    CompactionRunner(
            EngineConfig config,
            NodeRuntime runtime,
            Lane lane,
            StorageBackend backend,
            MvccStore store,
            ReadLanes readLanes,
            Durability durability,
            BooleanSupplier mustPause,
            Runnable awaitStorage,
            Supplier<Component> components) {
        this.config = config;
        this.runtime = runtime;
        this.lane = lane;
        this.backend = backend;
        this.store = store;
        this.readLanes = readLanes;
        this.durability = durability;
        this.mustPause = mustPause;
        this.awaitStorage = awaitStorage;
        this.components = components;
        this.meters = new CompactionMeters(runtime);
    }

    /** Whether rows are being removed. */
    boolean isRunning() {
        return running || store.isCompactionPending();
    }

    /** Keeps a caller, whose outcome is noted, until nothing is left to be removed. */
    void await(Pending<?, ?> pending) {
        waiters.add(pending);
        awaited = true;
    }

    /** After each publication: begins if there is something to do. */
    void onPublished() {
        if (running || !store.isCompactionPending()) {
            return;
        }
        running = true;
        meters.begin();
        runtime.schedule(lane, Duration.ZERO, this::step);
    }

    /** Each compaction is hashed before anything of it is removed, also one that comes while an older one is under way. */
    private void step() {
        if (mustPause.getAsBoolean()) {
            runtime.schedule(lane, config.timing().heartbeatInterval(), this::step);
            return;
        }
        if (store.lacksCompactionHashes()) {
            if (isHashWanted() && readLanes.offerScan(this::hash)) {
                return;
            }
            // HashKV at its revision computes a fresh hash.
            store.skipCompactionHashes();
        }
        long target = store.nextRemoval();
        if (target > allowed) {
            allowed = target;
            components
                    .get()
                    .beforeRemoval(target, () -> awaited)
                    .thenRun(() -> runtime.schedule(lane, Duration.ZERO, this::step));
            return;
        }
        removeSome();
        if (store.isCompactionPending()) {
            scheduleStep();
        } else {
            running = false;
            meters.end();
            components.get().onCompacted();
            answerWaiters();
        }
    }

    private boolean isHashWanted() {
        return !config.upkeep().compactionHashInterval().isZero()
                || backend.stats().inUse() <= ALWAYS_HASHED_BYTES_MAX;
    }

    /** On a read lane. */
    private void hash() {
        store.rememberCompactionHashes();
        scheduleStep();
    }

    private void scheduleStep() {
        runtime.schedule(lane, config.compaction().pause(), this::step);
    }

    private void removeSome() {
        meters.inIndex(() -> store.compactStep(
                batch, config.compaction().batch(), config.limits().heapBytes()));
        if (batch.size() > 0) {
            meters.inStorage(() -> {
                // Deletions are small but slow: if they queued up, a later write would wait for all of them.
                // Waiting only for the earlier batch lets the storage write this one during the pause.
                awaitStorage.run();
                backend.apply(batch);
            });
        }
        batch.clear();
    }

    private void answerWaiters() {
        if (waiters.isEmpty()) {
            return;
        }
        List<Pending<?, ?>> answered = List.copyOf(waiters);
        waiters.clear();
        awaited = false;
        durability.request().thenAccept(index -> {
            Outcomes outcomes = new Outcomes();
            answered.forEach(outcomes::add);
            outcomes.deliver();
        });
    }
}

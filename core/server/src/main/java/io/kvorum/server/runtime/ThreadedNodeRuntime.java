package io.kvorum.server.runtime;

import io.kvorum.server.plugin.ContextLoaders;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The runtime of a real node: lanes on threads, system clocks, system randomness.
 *
 * <p>{@link #halt} ends the threads of the lanes after their present task and completes {@link #halted()}; who owns the
 * node listens there and closes the rest. Closing lets the lanes finish what they hold.
 */
public final class ThreadedNodeRuntime implements NodeRuntime, AutoCloseable {
    private static final long THREAD_END_MILLISECONDS = 5_000;

    /** Far above a full garbage collection or a slow sync, because a failed liveness check restarts the member. */
    private static final Duration STUCK_AFTER = Duration.ofMinutes(2);

    /** Keep-alives and small serializable reads reach no lane, so without this a member that is saturated by them would look idle. */
    private static final long TRANSPORT_NANOSECONDS_PER_REQUEST = 50_000;

    private final Path directory;
    private final int cores;
    private final LanePlacement placement;
    private final MemoryBudget clientMemory;
    private final Clock clock;
    private final NodeMetrics metrics;
    private final SecureRandom secureRandom = new SecureRandom();
    private final Map<String, ThreadLane> lanes = new ConcurrentHashMap<>();
    private final Map<String, LaneThread> threads = new ConcurrentHashMap<>();
    private final List<ThreadLane> passedByCalls = new CopyOnWriteArrayList<>();

    /** The lanes whose tasks are always short. */
    private final List<ThreadLane> vital = new CopyOnWriteArrayList<>();

    // Guarded by threads
    private final List<LaneThread> hosts = new ArrayList<>();
    private final List<LaneThread> guests = new ArrayList<>();

    private final Map<String, RandomGenerator> generators = new ConcurrentHashMap<>();
    private final Timers timers = new Timers();
    private final Ticks ticks = new Ticks(System.nanoTime());
    private final CompletableFuture<Halt> halted = new CompletableFuture<>();
    private boolean closed;

    /**
     * Why a node stopped by itself.
     *
     * @param reason a sentence for the operator
     * @param cause what happened, if anything was thrown
     */
    public record Halt(String reason, Optional<Throwable> cause) {}

    /**
     * A runtime without clients and without threads yet; they start with their first lane.
     *
     * @param directory root of the node's files
     * @param cores processors to plan for; at least 1
     */
    public ThreadedNodeRuntime(Path directory, int cores) {
        this(directory, cores, UNBOUNDED_MEMORY);
    }

    /**
     * The same for a node with clients.
     *
     * @param clientMemory what they may take together
     */
    public ThreadedNodeRuntime(Path directory, int cores, MemoryBudget clientMemory) {
        this(directory, cores, clientMemory, SystemClock.INSTANCE);
    }

    /**
     * The same with a time of its own. Timers wait by the system's clock all the same.
     *
     * @param clock never goes back
     */
    public ThreadedNodeRuntime(Path directory, int cores, MemoryBudget clientMemory, Clock clock) {
        this.directory = directory;
        this.cores = cores;
        this.placement = new LanePlacement(cores);
        this.clientMemory = clientMemory;
        this.clock = clock;
        this.metrics = new NodeMetrics(clock);
        metrics.counterFrom(
                "kvorum_gauge_failures_total",
                "Samples that were left out because a gauge threw an exception, or was not computed in time.",
                metrics.gaugeFailures::count);
    }

    @Override
    public MemoryBudget clientMemory() {
        return clientMemory;
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public Lane lane(String name, int capacity) {
        return lane(name, capacity, LaneKind.WAITING);
    }

    @Override
    public Lane lane(String name, int capacity, LaneKind kind) {
        return lanes.computeIfAbsent(name, absent -> makeLane(name, capacity, kind));
    }

    private ThreadLane makeLane(String name, int capacity, LaneKind kind) {
        ThreadLane lane = thread(placement.threadOf(name, kind), kind).addLane(name, capacity);
        if (kind == LaneKind.CALLS) {
            passedByCalls.add(lane);
        }
        if (kind == LaneKind.CALLS || kind == LaneKind.UPKEEP || kind == LaneKind.LOG || name.equals("watch")) {
            vital.add(lane);
        }
        metrics.gauge("kvorum_lane_depth", "Number of tasks queued in a lane.", lane::depth, "lane", name);
        metrics.counterFrom(
                "kvorum_lane_busy_seconds_total",
                "Time that a lane spent running tasks.",
                () -> lane.busyNanoseconds() / 1e9,
                "lane",
                name);
        metrics.counterFrom(
                "kvorum_lane_refused_total",
                "Number of tasks rejected because a lane's queue was full.",
                lane::refusals,
                "lane",
                name);
        return lane;
    }

    @Override
    public Optional<String> stuckLane() {
        return laneRunningFor(STUCK_AFTER);
    }

    Optional<String> laneRunningFor(Duration time) {
        return vital.stream()
                .filter(lane -> lane.runningNanoseconds() > time.toNanos())
                .map(ThreadLane::name)
                .findFirst();
    }

    /** The time spent on client requests: measured on the lanes, and estimated for the transports' threads. */
    public long busyNanoseconds() {
        return passedByCalls.stream().mapToLong(ThreadLane::busyNanoseconds).sum()
                + metrics.total("grpc_server_msg_received_total") * TRANSPORT_NANOSECONDS_PER_REQUEST;
    }

    /** Samples the member's load. Any thread. */
    public MemberLoad load() {
        return MemberLoad.of(metrics);
    }

    /**
     * Makes it for its first lane. Until a thread has lanes of its own it is no host either: where no lane is one of a log, those
     * that calls pass keep their thread, and an algorithm may write its log there (WAL-1).
     */
    private LaneThread thread(String name, LaneKind kind) {
        // Not the lock of this object: who closes it waits for lanes, which may ask for others.
        synchronized (threads) {
            LaneThread present = threads.get(name);
            if (present != null) {
                return present;
            }
            LaneThread thread = new LaneThread(name, LanePlacement.priorityOf(kind), this::onTaskFailure);
            threads.put(name, thread);
            if (placement.isGuest(kind)) {
                guests.add(thread);
                hosts.forEach(host -> host.host(thread));
            }
            if (placement.isHost(kind)) {
                hosts.add(thread);
                guests.forEach(thread::host);
            }
            return thread;
        }
    }

    private void onTaskFailure(ThreadLane lane, Throwable failure) {
        halt("a task on lane " + lane.name() + " failed", failure);
    }

    @Override
    public int parallelism() {
        return cores;
    }

    @Override
    public Cancellable schedule(Lane lane, Duration delay, Runnable task) {
        return timers.schedule(lane, delay, ContextLoaders.bind(task));
    }

    @Override
    public Cancellable scheduleTick(Lane lane, Duration period, Runnable task) {
        return schedule(lane, ticks.delay(period, System.nanoTime()), task);
    }

    @Override
    public RandomGenerator random(String purpose) {
        return generators.computeIfAbsent(purpose, absent -> new SplittableRandom(secureRandom.nextLong()));
    }

    @Override
    public RandomGenerator secureRandom() {
        return secureRandom;
    }

    @Override
    public Metrics metrics() {
        return metrics;
    }

    /**
     * The same metrics for a component that uses no locks. The gauges that it registers there are computed on its own thread.
     *
     * @param owner names the component in the log
     * @param onException runs on that thread when a gauge has thrown an exception
     */
    public Metrics metricsConfinedTo(String owner, Executor thread, Runnable onException) {
        return metrics.confinedTo(owner, thread, onException);
    }

    /** Removes every time series that has a label with this value. Any thread. */
    public void removeMetrics(String labelValue) {
        metrics.remove(labelValue);
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public void halt(String reason, Throwable cause) {
        threads.values().forEach(LaneThread::abandon);
        halted.completeAsync(() -> new Halt(reason, Optional.ofNullable(cause)), this::onNewThread);
    }

    // The listener closes the node, which waits for lanes: it must not run on one.
    private void onNewThread(Runnable listener) {
        Thread thread = new Thread(listener, "kvorum-halt");
        thread.setDaemon(true);
        thread.start();
    }

    /** Completes on a thread of its own when the node was halted; never if it is closed in order. */
    public CompletionStage<Halt> halted() {
        return halted;
    }

    /**
     * Stops all timers and waits until each lane has run what it holds now: afterwards what the lanes used may be closed.
     * Not from a lane; blocks.
     */
    public void settle() {
        timers.close();
        CountDownLatch reached = new CountDownLatch(lanes.size());
        lanes.values().forEach(lane -> {
            if (!lane.offer(reached::countDown)) {
                reached.countDown(); // Full lanes do not occur here: nobody works any more. Closed ones are settled.
            }
        });
        try {
            if (!halted.isDone()) {
                reached.await(THREAD_END_MILLISECONDS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes no more tasks, lets the lanes run what waits, and ends all threads. May be repeated; blocks. */
    @Override
    public void close() {
        close(Duration.ofMillis(THREAD_END_MILLISECONDS));
    }

    /** @param timeout how long to wait for all threads together */
    synchronized void close(Duration timeout) {
        if (closed) {
            return;
        }
        closed = true;
        timers.close();
        threads.values().forEach(LaneThread::close);
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            for (LaneThread thread : threads.values()) {
                thread.join(Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

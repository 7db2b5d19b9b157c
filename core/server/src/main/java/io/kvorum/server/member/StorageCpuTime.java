package io.kvorum.server.member;

import io.kvorum.engine.timing.TimedStorage;
import io.kvorum.server.runtime.ForwardingRuntime;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.spi.storage.StorageBackend;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;
import java.util.function.Function;

/**
 * Counts the CPU time of a storage's calls, and of its tasks on lanes. Reading a thread's CPU clock is a system call, so only the plug-in
 * report enables this, with the system property {@code kvorum.storage.cpuTime}.
 */
public final class StorageCpuTime {
    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final NodeRuntime runtime;

    private StorageCpuTime(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /** Creates the storage, which must use the runtime that {@code create} is given. */
    public static StorageBackend measureIfEnabled(NodeRuntime runtime, Function<NodeRuntime, StorageBackend> create) {
        return Boolean.getBoolean("kvorum.storage.cpuTime") ? measure(runtime, create) : create.apply(runtime);
    }

    static StorageBackend measure(NodeRuntime runtime, Function<NodeRuntime, StorageBackend> create) {
        StorageCpuTime time = new StorageCpuTime(runtime);
        return new TimedStorage(create.apply(time.new TimedLanes()), time.new CpuClockRuntime());
    }

    private Metrics.Counter counter(String method) {
        String help = "CPU time in calls to the storage plug-in, by method, and in its tasks on lanes.";
        return runtime.metrics().counter("kvorum_storage_cpu_nanoseconds_total", help, "method", method);
    }

    /** Makes a {@link TimedStorage} read the thread's CPU clock, and keeps only its durations of calls. */
    private final class CpuClockRuntime extends ForwardingRuntime implements Clock, Metrics {
        CpuClockRuntime() {
            super(runtime, runtime.metrics());
        }

        @Override
        public Clock clock() {
            return this;
        }

        @Override
        public Metrics metrics() {
            return this;
        }

        @Override
        public long nanoseconds() {
            return threads.getCurrentThreadCpuTime();
        }

        @Override
        public long wallMilliseconds() {
            return runtime.clock().wallMilliseconds();
        }

        @Override
        public Histogram histogram(String name, String help, double[] buckets, String... labels) {
            // A flush or defragmentation may end on another thread, whose clock is unrelated.
            if (labels.length == 0 || List.of("flush", "defragment").contains(labels[1])) {
                return seconds -> {};
            }
            Counter counter = StorageCpuTime.this.counter(labels[1]);
            return seconds -> counter.add(Math.max(0, Math.round(seconds * 1e9)));
        }

        @Override
        public Counter counter(String name, String help, String... labels) {
            return amount -> {};
        }

        @Override
        public void gauge(String name, String help, DoubleSupplier value, String... labels) {}

        @Override
        public String exposition() {
            return "";
        }
    }

    private final class TimedLanes extends ForwardingRuntime {
        private final Metrics.Counter tasks = counter("lanes");
        private final Map<Lane, Lane> lanes = new ConcurrentHashMap<>();

        TimedLanes() {
            super(runtime, runtime.metrics());
        }

        @Override
        public Lane lane(String name, int capacity) {
            return lane(name, capacity, LaneKind.WAITING);
        }

        @Override
        public Lane lane(String name, int capacity, LaneKind kind) {
            return lanes.computeIfAbsent(runtime.lane(name, capacity, kind), lane -> new TimedLane(lane, this));
        }

        @Override
        public Cancellable schedule(Lane lane, Duration delay, Runnable task) {
            return runtime.schedule(lane instanceof TimedLane timed ? timed.lane() : lane, delay, timed(task));
        }

        @Override
        public Cancellable scheduleTick(Lane lane, Duration period, Runnable task) {
            return schedule(lane, period, task);
        }

        Runnable timed(Runnable task) {
            return () -> {
                long begun = threads.getCurrentThreadCpuTime();
                task.run();
                tasks.add(threads.getCurrentThreadCpuTime() - begun);
            };
        }
    }

    private record TimedLane(Lane lane, TimedLanes timer) implements Lane {
        @Override
        public void requireCurrent() {
            lane.requireCurrent();
        }

        @Override
        public String name() {
            return lane.name();
        }

        @Override
        public boolean offer(Runnable task) {
            return lane.offer(timer.timed(task));
        }

        @Override
        public Signal signal(Runnable task) {
            return lane.signal(timer.timed(task));
        }

        @Override
        public boolean isCurrent() {
            return lane.isCurrent();
        }

        @Override
        public int depth() {
            return lane.depth();
        }
    }
}

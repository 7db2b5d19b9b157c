package io.kvorum.server.runtime;

import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The member's runtime with other metrics. A subclass may replace more of it. */
public class ForwardingRuntime implements NodeRuntime {
    private final NodeRuntime member;
    private final Metrics metrics;

    public ForwardingRuntime(NodeRuntime member, Metrics metrics) {
        this.member = member;
        this.metrics = metrics;
    }

    @Override
    public Metrics metrics() {
        return metrics;
    }

    @Override
    public Clock clock() {
        return member.clock();
    }

    @Override
    public Lane lane(String name, int capacity) {
        return member.lane(name, capacity);
    }

    @Override
    public Lane lane(String name, int capacity, LaneKind kind) {
        return member.lane(name, capacity, kind);
    }

    @Override
    public int parallelism() {
        return member.parallelism();
    }

    @Override
    public Cancellable schedule(Lane lane, Duration delay, Runnable task) {
        return member.schedule(lane, delay, task);
    }

    @Override
    public Cancellable scheduleTick(Lane lane, Duration period, Runnable task) {
        return member.scheduleTick(lane, period, task);
    }

    @Override
    public RandomGenerator random(String purpose) {
        return member.random(purpose);
    }

    @Override
    public RandomGenerator secureRandom() {
        return member.secureRandom();
    }

    @Override
    public MemoryBudget clientMemory() {
        return member.clientMemory();
    }

    @Override
    public Path directory() {
        return member.directory();
    }

    @Override
    public void halt(String reason, Throwable cause) {
        member.halt(reason, cause);
    }

    @Override
    public Optional<String> stuckLane() {
        return member.stuckLane();
    }
}

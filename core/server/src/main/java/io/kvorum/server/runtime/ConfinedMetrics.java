package io.kvorum.server.runtime;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;

/**
 * The member's metrics for a component whose state is confined to one thread: each scrape has that thread compute the component's gauges.
 * A scrape waits only briefly, and then takes the samples that an earlier scrape caused. Any thread.
 */
final class ConfinedMetrics implements Metrics {
    private static final long WAIT_NANOSECONDS = Duration.ofMillis(100).toNanos();

    /** Above the usual scrape intervals, so that a component that is always a little late still has its gauges. */
    private static final long SAMPLE_AGE_NANOSECONDS_MAX = Duration.ofMinutes(2).toNanos();

    private final NodeMetrics registry;
    private final Clock clock;
    private final String owner;
    private final Executor thread;
    private final Runnable onException;
    private final Map<Series, Gauge> gauges = new ConcurrentHashMap<>();
    private final AtomicReference<Round> latest =
            new AtomicReference<>(new Round(CompletableFuture.completedFuture(null), System.nanoTime()));

    private record Series(String name, LabelSet labels) {}

    private record Sample(OptionalDouble value, long nanoseconds) {}

    /** @param deadline a {@link System#nanoTime} after which no scrape waits for this round */
    private record Round(CompletableFuture<Void> done, long deadline) {}

    ConfinedMetrics(NodeMetrics registry, Clock clock, String owner, Executor thread, Runnable onException) {
        this.registry = registry;
        this.clock = clock;
        this.owner = owner;
        this.thread = thread;
        this.onException = onException;
    }

    /** Joins the round that is still pending, if there is one, so that tasks do not pile up behind a blocked thread. */
    void requestSamples() {
        Round last = latest.get();
        Round next = new Round(new CompletableFuture<>(), System.nanoTime() + WAIT_NANOSECONDS);
        if (!gauges.isEmpty() && last.done().isDone() && latest.compareAndSet(last, next)) {
            thread.execute(() -> {
                gauges.values().forEach(Gauge::compute);
                next.done().complete(null);
            });
        }
    }

    void awaitSamples() {
        Round round = latest.get();
        // Each wait leaves a listener on the future, which a blocked thread may never complete.
        if (round.deadline() - System.nanoTime() > 0) {
            Uninterruptibly.await(round.done(), round.deadline());
        }
    }

    @Override
    public void gauge(String name, String help, DoubleSupplier value, String... labels) {
        Series series = new Series(name, LabelSet.of(labels));
        Gauge gauge = new Gauge(name, value);
        registry.optionalGauge(name, help, gauge::read, labels);
        gauges.put(series, gauge);
    }

    @Override
    public Counter counter(String name, String help, String... labels) {
        return registry.counter(name, help, labels);
    }

    @Override
    public Histogram histogram(String name, String help, double[] buckets, String... labels) {
        return registry.histogram(name, help, buckets, labels);
    }

    @Override
    public String exposition() {
        return registry.exposition();
    }

    private final class Gauge {
        private final String name;
        private final DoubleSupplier supplier;
        private volatile Sample sample = new Sample(OptionalDouble.empty(), clock.nanoseconds());

        Gauge(String name, DoubleSupplier supplier) {
            this.name = name;
            this.supplier = supplier;
        }

        void compute() {
            OptionalDouble value = registry.gaugeFailures.sample(name, supplier);
            sample = new Sample(value, clock.nanoseconds());
            if (value.isEmpty()) {
                onException.run();
            }
        }

        OptionalDouble read() {
            Sample last = sample;
            if (clock.nanoseconds() - last.nanoseconds() <= SAMPLE_AGE_NANOSECONDS_MAX) {
                return last.value();
            }
            registry.gaugeFailures.onOverdue(name, owner);
            return OptionalDouble.empty();
        }
    }
}

package io.kvorum.benchmarks.kubernetes;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** One run against one store: creates the objects, builds up history if required, and then updates, watches, lists and compacts. */
final class LoadRun {
    static final int LEASE_BYTES = 450;
    private static final int EVENT_BYTES = 700;
    private static final int WARM_PODS_MAX = 20_000;

    /** Watchers that receive nothing for this long after the last write have missed their remaining events. */
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

    private final Scenario scenario;
    private final Target target;
    private final RunResult result;
    private final StoreClient client;
    private final WriteLog log;
    private final Population pods;
    private final Population leases;
    private final ObjectWriter events;
    private final Sampler sampler;
    private final List<CheckedWatcher> watchers = new ArrayList<>();
    private final Compactor compactor;
    private volatile boolean running = true;

    LoadRun(Scenario scenario, Target target, RunResult result, PrintWriter progress) {
        this.scenario = scenario;
        this.target = target;
        this.result = result;
        client = target.client();
        log = new WriteLog(scenario.historyBytes());
        pods = pods("pods", scenario.pods());
        leases = new Population(
                writer(StoreClient.Connection.LEASES, "leases", LEASE_BYTES, scenario.nodes), scenario.nodes);
        events = writer(StoreClient.Connection.EVENTS, "events", EVENT_BYTES, (int)
                Math.ceil(scenario.eventRate * scenario.seconds + 1));
        compactor = new Compactor(client, log, scenario.historyBytes() > 0);
        sampler = new Sampler(this::counters, log, result, progress);
    }

    private ObjectWriter writer(StoreClient.Connection connection, String name, int valueBytes, int objects) {
        return new ObjectWriter(client, connection, Resource.under(target.prefix(), name, valueBytes), objects, log);
    }

    private Population pods(String name, int count) {
        return new Population(writer(StoreClient.Connection.PODS, name, scenario.podBytes, count), count);
    }

    Resource pods() {
        return pods.writer().resource();
    }

    /** Observes the update phase. */
    interface UpdateListener {
        default void begun() {}

        /** Called while the writers still run. */
        default void ended(long writes, double seconds) {}
    }

    void run() throws InterruptedException {
        run(new UpdateListener() {});
    }

    void run(UpdateListener listener) throws InterruptedException {
        try {
            Counters start = load();
            Counters end = update(listener);
            result.put(Metric.WRITE_AMPLIFICATION, end.amplificationSince(start));
            verifyWatchers();
        } finally {
            running = false;
            result.put(Metric.FAILED_REQUESTS, (double) log.failures());
            // The caller may delete the run's keys next, so no write may still be in flight.
            awaitWhileProgressing(() -> log.inFlight() == 0, log::inFlight);
        }
    }

    /** Creates further pods after {@link #run}. */
    void loadWarm() throws InterruptedException {
        Population more = pods("morepods", Math.min(scenario.pods(), WARM_PODS_MAX));
        Counters before = sampler.begin(Sample.Phase.WARM_LOAD);
        Counters after = sampler.await(more.writeAll(scenario.podWriters + scenario.leaseWriters, () -> true));
        result.put(Metric.WARM_LOAD_RATE, after.rateSince(before, Counters::writes));
    }

    /** Returns the counters at the start. */
    private Counters load() throws InterruptedException {
        int concurrency = scenario.podWriters + scenario.leaseWriters;
        client.connect();
        Counters start = sampler.begin(Sample.Phase.LOAD);
        Counters beforePods = sampler.await(leases.writeAll(concurrency, () -> running));
        Counters afterPods = sampler.await(pods.writeAll(concurrency, () -> running));
        result.put(Metric.LOAD_RATE, afterPods.rateSince(beforePods, Counters::podWrites));
        if (scenario.historyBytes() > 0) {
            sampler.begin(Sample.Phase.HISTORY);
            sampler.await(pods.writeAll(concurrency, () -> running));
        }
        return start;
    }

    /** Returns the counters at the end, which are taken while the writers still run. */
    private Counters update(UpdateListener listener) throws InterruptedException {
        CheckedWatcher podWatcher = watch(pods.writer(), StoreClient.Connection.POD_WATCH);
        watch(leases.writer(), StoreClient.Connection.LEASE_WATCH);
        CheckedWatcher eventWatcher = watch(events, StoreClient.Connection.EVENT_WATCH);
        PodLister lister = new PodLister(client, pods(), scenario);
        listener.begun();
        Counters start = sampler.begin(Sample.Phase.UPDATES);
        try (BackgroundTasks tasks = new BackgroundTasks(log)) {
            CachedGets gets = new CachedGets(client, pods(), podWatcher, tasks::requestFailed);
            tasks.every(CachedGets.PROGRESS_INTERVAL_SECONDS, 0, podWatcher::repeatProgressRequest);
            CompletableFuture<Void> required = startTasks(tasks, lister, gets);
            Counters end = sampler.await(CompletableFuture.anyOf(
                    required,
                    tasks.failure(),
                    pods.update(scenario.podWriters, scenario.writeInterval(), () -> running),
                    leases.update(scenario.leaseWriters, scenario.writeInterval(), () -> running)));
            listener.ended(end.writes() - start.writes(), end.secondsSince(start));
            end.summarize(start, result);
            lister.figures().forEach(result::put);
            result.put(Metric.WRITE_P99, sampler.writeMillis(99));
            result.put(Metric.SLOWEST_WRITE, sampler.writeMillis(100));
            result.put(Metric.EVENTS, (double) events.writes());
            result.put(Metric.EXPIRED_EVENTS, (double) eventWatcher.deletes());
            if (scenario.historyBytes() > 0) {
                result.put(Metric.DISK_GROWTH, peakDisk(2) / peakDisk(1));
            }
            gets.summarize(result);
            return end;
        }
    }

    /** The result completes when the time is over and each kind of list has run under load at least once. */
    private CompletableFuture<Void> startTasks(BackgroundTasks tasks, PodLister lister, CachedGets gets) {
        List<CompletableFuture<Void>> required = new ArrayList<>();
        required.add(new CompletableFuture<Void>()
                .completeOnTimeout(null, (long) (scenario.seconds * 1e3), TimeUnit.MILLISECONDS));
        if (scenario.lists != Scenario.Lists.NONE) {
            // A list takes longer than this period, so each follows the previous one at once.
            required.add(tasks.every(0.1, 0, lister::list));
        }
        if (scenario.scanInterval > 0) {
            double first = Math.min(scenario.scanInterval, scenario.seconds) / 2;
            required.add(tasks.every(scenario.scanInterval, first, lister::scanKeys));
        }
        if (scenario.compactionInterval > 0 && target.allowsCompaction()) {
            compactor.startInterval();
            tasks.every(scenario.compactionInterval, scenario.compactionInterval, compactor::compact);
        }
        if (scenario.getRate > 0) {
            required.add(tasks.every(1.0 / scenario.getRate, 0, gets::start));
        }
        if (scenario.eventRate > 0) {
            EventSource source = new EventSource(client, events, scenario.eventTtl, tasks::fail);
            required.add(tasks.every(1.0 / scenario.eventRate, 0, source::create));
        }
        return CompletableFuture.allOf(required.toArray(CompletableFuture<?>[]::new));
    }

    private CheckedWatcher watch(ObjectWriter writer, StoreClient.Connection connection) {
        CheckedWatcher watcher = new CheckedWatcher(writer.resource(), log.revision() + 1);
        writer.reportTo(watcher::expect);
        watcher.start(client.channel(connection), scenario.prevKv);
        watchers.add(watcher);
        return watcher;
    }

    private void verifyWatchers() throws InterruptedException {
        running = false;
        awaitWhileProgressing(
                () -> log.inFlight() == 0 && watchers.stream().allMatch(CheckedWatcher::isSettled), this::backlog);
        watchers.forEach(watcher -> watcher.verify().ifPresent(result::addProblem));
    }

    private static void awaitWhileProgressing(BooleanSupplier done, LongSupplier remaining)
            throws InterruptedException {
        long last = remaining.getAsLong();
        long lastChange = System.nanoTime();
        while (!done.getAsBoolean() && System.nanoTime() - lastChange < STALL_TIMEOUT.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(20);
            long current = remaining.getAsLong();
            if (current != last) {
                last = current;
                lastChange = System.nanoTime();
            }
        }
    }

    /** @param third of the update phase: 0, 1 or 2 */
    private double peakDisk(int third) {
        List<Sample> samples = result.updateSamples();
        return samples.subList(third * samples.size() / 3, (third + 1) * samples.size() / 3).stream()
                .mapToDouble(sample -> sample.value(Series.DISK))
                .max()
                .orElse(Double.NaN);
    }

    private long backlog() {
        return watchers.stream().mapToLong(CheckedWatcher::backlog).sum();
    }

    private Counters counters() {
        Target.Usage usage = target.observer().apply(log.bytes());
        log.setBudget(target.writeBudget().getAsLong());
        Duration generatorCpu =
                ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        return new Counters(
                System.nanoTime(),
                pods.writer().writes(),
                leases.writer().writes(),
                log.writes(),
                log.bytes(),
                backlog(),
                compactor.totals(),
                usage,
                generatorCpu.toNanos() / 1e9);
    }
}

package io.kvorum.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.NodeHealth;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.engine.config.Limits;
import io.kvorum.simulation.ReclaimScenario.Accident;
import io.kvorum.simulation.ReclaimScenario.Limit;
import io.kvorum.simulation.ReclaimScenario.Watcher;
import io.kvorum.simulation.ReclaimScenario.Workload;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.SimulatedStorageFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Runs a {@link ReclaimScenario} with Raft, and judges it as {@link ReclaimSimulationTest} describes. */
final class ReclaimRun {
    private static final long LIMIT_BYTES = 2 << 20;
    private static final long DISK_RESERVE_BYTES = 64 << 20;
    private static final int VALUE_BYTES = 8_000;

    /** A row, and its entry in the index, as a fraction of the limit. */
    private static final double PUT_SIZE = (VALUE_BYTES + 192.0) / LIMIT_BYTES;

    /** Slow enough that it is no reason to compact. */
    private static final double FILL_RATE = 0.04;

    /** More responses than a watch stream buffers. */
    private static final int BACKLOG = 1_100;

    private static final Duration TICK = Duration.ofMillis(20);

    /** A compaction may commit this long after it was decided, if an election comes in between. */
    private static final Duration PROPOSAL_DELAY = Duration.ofSeconds(4);

    final Set<String> violations = new TreeSet<>();
    int compactions;
    int refusals;

    private final ReclaimScenario scenario;
    private final ThreeMembers cluster;
    private final Events events = new Events();
    private final List<SimulatedNode> flagged = new ArrayList<>();

    /** By revision, the first tick that saw it. */
    private final TreeMap<Long, Long> created = new TreeMap<>();

    private int started;
    private long compacted;
    private long neededUntil;
    private int puts;
    private int liveKeys;
    private int clientIndex = 2;
    private CompletableFuture<?> lastPut = CompletableFuture.completedFuture(null);

    /** The clients use the last member, and accidents hit the first, which leads. */
    ReclaimRun(long seed, ReclaimScenario scenario) {
        this.scenario = scenario;
        liveKeys = (int) (scenario.live() / PUT_SIZE);
        cluster = new ThreeMembers(
                seed,
                DefaultParts.raft()
                        .withStorage(disk -> scenario.limit() == Limit.MEMORY
                                ? new RowsOnHeap(new SimulatedStorageFactory(disk))
                                : new SimulatedStorageFactory(disk)),
                this::configure);
    }

    private void configure(SimulatedNode node) {
        if (scenario.isFlagged(started++)) {
            flagged.add(node);
        }
        node.setSpace(
                scenario.limit() == Limit.QUOTA ? LIMIT_BYTES : Limits.NO_QUOTA,
                scenario.limit() == Limit.MEMORY ? LIMIT_BYTES : Long.MAX_VALUE,
                Optional.of(scenario.retention()).filter(time -> flagged.contains(node)));
    }

    ReclaimRun run() {
        watch();
        switch (scenario.workload()) {
            case OVERWRITES -> overwrite();
            case INSERTS -> insertAndDelete();
            case BURST_AFTER_DELETION -> burstAfterDeletion();
            case BURST_AND_KILL -> burstAndKill();
        }
        write(0, scenario.retention().plusSeconds(12));
        if (refusals > 0 && mustAcceptAll()) {
            violations.add(refusals + " writes were refused");
        }
        if (!acceptsWrites()) {
            violations.add("writes did not resume");
        }
        List<Long> all = LongStream.rangeClosed(2, revision(client())).boxed().toList();
        boolean watched = scenario.watcher() == Watcher.KEEPS_UP && scenario.workload() != Workload.BURST_AND_KILL;
        if (watched && !events.revisions.equals(all)) {
            violations.add("the watcher has missed events");
        }
        cluster.nodes.forEach(node -> node.disk().discard());
        return this;
    }

    private void overwrite() {
        write(FILL_RATE, Duration.ofMillis((long) (1_000 * Math.max(scenario.live(), scenario.filled()) / FILL_RATE)));
        write(0, scenario.retention());
        write(scenario.rate(), Duration.ofSeconds(5));
        causeAccident();
        write(scenario.rate(), Duration.ofSeconds(15));
    }

    private void insertAndDelete() {
        liveKeys = Integer.MAX_VALUE;
        write(0.15, Duration.ofSeconds(10));
        write(0, scenario.retention().plusSeconds(3));
        if (compactions > 0) {
            violations.add("a compaction could not free anything");
        }
        // In a cluster, a full disk raises no alarm.
        if (refusals == 0 || (scenario.limit() != Limit.DISK && alarms().isEmpty())) {
            violations.add("live data fills the limit unnoticed");
        }
        deleteLargeValues();
    }

    private void burstAfterDeletion() {
        liveKeys = Integer.MAX_VALUE;
        IntStream.range(0, 500).forEach(i -> call(put("ks" + i, 0)));
        write(FILL_RATE, Duration.ofSeconds(16));
        deleteLargeValues();
        write(0, scenario.retention().plusSeconds(6));
        if (scenario.limit() == Limit.QUOTA) {
            burst(0.5);
        } else {
            write(0.2, Duration.ofMillis(2_500));
        }
    }

    private void burstAndKill() {
        burst(3);
        client().crash(CrashLoss.RANDOM);
        clientIndex = 1;
    }

    private void deleteLargeValues() {
        call(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k0"))
                .setRangeEnd(ByteString.copyFromUtf8("k:"))
                .build());
    }

    private void call(Message request) {
        cluster.call(clientIndex, request);
        created.putIfAbsent(revision(client()), cluster.simulation.nanoseconds());
    }

    /** Writes a fraction of the limit as fast as the cluster responds, up to the first refusal. */
    private void burst(double size) {
        for (double written = 0; written < size && refusals == 0; written += PUT_SIZE) {
            send();
            cluster.simulation.runUntil(lastPut::isDone, Duration.ofSeconds(10));
            observe(1);
        }
    }

    /** A member that has just started knows the age of no revision, so another one must have the flag. */
    boolean mustAcceptAll() {
        if (scenario.workload() != Workload.OVERWRITES) {
            return scenario.workload() == Workload.BURST_AFTER_DELETION;
        }
        double retained = scenario.rate() * scenario.retention().toMillis() / 1_000;
        boolean forgets = scenario.accident() == Accident.RESTART && flagged.equals(List.of(cluster.nodes.get(0)));
        return scenario.live() + retained <= 0.7 && !forgets;
    }

    private SimulatedNode client() {
        return cluster.nodes.get(clientIndex);
    }

    private void causeAccident() {
        SimulatedNode leader = cluster.nodes.get(0);
        if (scenario.accident() == Accident.RESTART) {
            leader.crash(CrashLoss.RANDOM);
            write(scenario.rate(), Duration.ofSeconds(2));
            leader.start();
        } else if (scenario.accident() == Accident.LEADER_CHANGE) {
            leader.consensus().transferLeadership(cluster.nodes.get(1).id());
        }
    }

    private void watch() {
        events.room = Integer.MAX_VALUE;
        client().services()
                .find(Watch.class)
                .orElseThrow()
                .open(RequestContext.background(Runnable::run), events)
                .request(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("k"))
                                .setRangeEnd(ByteString.copyFromUtf8("l")))
                        .build());
        cluster.simulation.runFor(TICK);
        if (scenario.watcher() != Watcher.KEEPS_UP) {
            events.room = 0;
            IntStream.range(0, BACKLOG).forEach(i -> call(ThreeMembers.put(0)));
        }
    }

    /** One put at a time, so that the writer does not catch up in a burst after an election. */
    private void write(double rate, Duration time) {
        double due = 0;
        for (long tick = 0; tick < time.dividedBy(TICK); tick++) {
            due = Math.min(2, due + rate * TICK.toMillis() / 1_000 / PUT_SIZE);
            if (due >= 1 && lastPut.isDone()) {
                due--;
                send();
            }
            if (scenario.watcher() == Watcher.SLOW && tick % 25 == 0) {
                events.readOne();
            }
            cluster.simulation.runFor(TICK);
            observe(rate);
        }
    }

    private void send() {
        lastPut = cluster.send(clientIndex, nextPut()).whenComplete((response, failure) -> {
            if (failure instanceof KvorumException error && error.status() == StatusCode.RESOURCE_EXHAUSTED) {
                refusals++;
            }
        });
    }

    private PutRequest nextPut() {
        return put("k" + puts++ % liveKeys, VALUE_BYTES);
    }

    private static PutRequest put(String key, int valueBytes) {
        return ThreeMembers.put(valueBytes).toBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .build();
    }

    private boolean acceptsWrites() {
        CompletableFuture<?> put = cluster.send(clientIndex, nextPut());
        cluster.simulation.runFor(Duration.ofSeconds(1));
        return put.isDone() && !put.isCompletedExceptionally() && alarms().isEmpty();
    }

    private List<AlarmMember> alarms() {
        return client().services().find(NodeHealth.class).orElseThrow().alarms();
    }

    private void observe(double rate) {
        long now = cluster.simulation.nanoseconds();
        List<SimulatedNode> alive =
                cluster.nodes.stream().filter(SimulatedNode::isAlive).toList();
        for (SimulatedNode node : alive) {
            created.putIfAbsent(revision(node), now);
            long used = scenario.limit() == Limit.MEMORY
                    ? gauge(node, "kvorum_state_memory_bytes")
                    : node.storage().stats().inUse();
            if (scenario.limit() == Limit.DISK) {
                node.setStorageFreeBytes(DISK_RESERVE_BYTES + LIMIT_BYTES - used);
            }
            // A disk this small is always within its margin of 32 MiB; ReclaimRuleTest has larger ones.
            double free = 1 - (double) used / LIMIT_BYTES - 2 * PUT_SIZE;
            if (free < Math.max(0.25, 6 * rate) || scenario.limit() == Limit.DISK) {
                neededUntil = now + PROPOSAL_DELAY.toNanos();
            }
        }
        long revision = alive.stream()
                .mapToLong(node -> gauge(node, "etcd_debugging_mvcc_compact_revision"))
                .max()
                .orElseThrow();
        if (revision > compacted) {
            compacted = revision;
            compactions++;
            long age = now - created.ceilingEntry(revision).getValue();
            if (age < scenario.retention().minus(TICK).toNanos()) {
                violations.add("history within the retention was removed");
            }
            if (now > neededUntil) {
                violations.add("history was removed without need");
            }
        }
    }

    private static long revision(SimulatedNode node) {
        return gauge(node, "etcd_debugging_mvcc_current_revision");
    }

    private static long gauge(SimulatedNode node, String name) {
        return (long) node.runtime().metrics().gauge(name);
    }

    private static final class Events implements Sink<WatchAnswer> {
        private final List<Long> revisions = new ArrayList<>();
        private int room;
        private Runnable ready = () -> {};

        void readOne() {
            room = 1;
            ready.run();
        }

        @Override
        public boolean offer(WatchAnswer response) {
            if (room == 0) {
                return false;
            }
            room--;
            response.toMessage().getEventsList().stream()
                    .map(event -> event.getKv().getModRevision())
                    .distinct()
                    .forEach(revisions::add);
            return true;
        }

        @Override
        public boolean isReady() {
            return room > 0;
        }

        @Override
        public void onReady(Runnable signal) {
            ready = signal;
        }

        @Override
        public void complete() {
            room = 0;
        }

        @Override
        public void fail(KvorumException failure) {
            room = 0;
        }
    }

    /** Counts the rows against the memory limit, as the in-memory storage does. */
    private record RowsOnHeap(StorageFactory rows) implements StorageFactory {
        @Override
        public List<ConfigKey<?>> configKeys() {
            return rows.configKeys();
        }

        @Override
        public Optional<StorageBackend> view(Config config, StorageContext context) {
            return rows.view(config, context);
        }

        @Override
        public Optional<RescuedStorage> rescue(
                Config config, StorageContext context, RescuedStorage.RowFormats formats) {
            return rows.rescue(config, context, formats);
        }

        @Override
        public String name() {
            return rows.name();
        }

        @Override
        public StorageBackend create(Config config, StorageContext context) {
            return new StorageDecorator(rows.create(config, context)) {
                @Override
                public long heapBytes() {
                    return stats().inUse();
                }
            };
        }
    }
}

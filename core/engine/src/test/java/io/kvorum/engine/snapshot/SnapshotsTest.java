package io.kvorum.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.engine.config.SnapshotLoading;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.schema.RowKind;
import io.kvorum.state.schema.Schema;
import io.kvorum.state.snapshot.DamagedSnapshotException;
import io.kvorum.tck.FixedStorageContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedStorageFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class SnapshotsTest {
    private static final Keyspace ROWS = new Keyspace("rows", Keyspace.KeyShape.fixed(4), Keyspace.SizeClass.BULK);
    private static final Keyspace FACTS = new Keyspace("facts", Keyspace.KeyShape.upTo(20), Keyspace.SizeClass.SMALL);
    private static final List<Keyspace> KEYSPACES = List.of(ROWS, FACTS);
    private static final Schema SCHEMA = new Schema(
            KEYSPACES,
            List.of(new RowKind(1, "row", ROWS, Bytes.EMPTY, 1), new RowKind(2, "fact", FACTS, Bytes.EMPTY, 1)));
    private static final AppliedState AT = new AppliedState(42, 3, Membership.EMPTY);

    private final Simulation simulation = new Simulation(1);
    private final SimulatedRuntime runtime = new SimulatedRuntime(simulation, "n", Path.of("n"));
    private final Lane apply = runtime.lane("apply", 4);
    private final Lane receive = runtime.lane("snapshot-load", 4);
    private final StorageBackend sender = storage("sender");
    private final StorageBackend receiver = storage("receiver");
    private final Snapshots sending =
            new Snapshots(SnapshotLoading.BUFFERED, SCHEMA, runtime, runtime.lane("send", 4), apply, rows -> {
                throw new IllegalStateException("a sender installs nothing");
            });
    private final Snapshots receiving =
            new Snapshots(SnapshotLoading.BUFFERED, SCHEMA, runtime, receive, apply, this::load);

    @Test
    void anotherMemberHasTheSameRowsAfterwards() {
        fill();
        SnapshotSource source = write();
        sender.apply(new WriteBatch().delete(FACTS, Bytes.utf8("fact")));
        receiver.apply(new WriteBatch().put(FACTS, Bytes.utf8("old"), Bytes.utf8("content")));

        SnapshotSink sink = receiving.beginInstall(source.meta());
        copy(source, sink, source.meta().bytes());
        await(sink.seal());
        await(sink.install());

        assertThat(rows(receiver, ROWS)).hasSize(5_000).isEqualTo(rows(sender, ROWS));
        assertThat(rows(receiver, FACTS)).containsExactly(Bytes.utf8("fact") + "=" + Bytes.utf8("value"));
        assertThat(source.meta().index()).isEqualTo(42);
    }

    @Test
    void aBrokenTransferGoesOnWhereItWas() {
        fill();
        SnapshotSource source = write();
        copy(source, receiving.beginInstall(source.meta()), 100_000);

        SnapshotSink resumed = receiving.beginInstall(source.meta());
        assertThat(resumed.received()).isEqualTo(100_000);
        copy(source, resumed, source.meta().bytes());
        await(resumed.seal());
        await(resumed.install());

        assertThat(rows(receiver, ROWS)).isEqualTo(rows(sender, ROWS));
    }

    @Test
    void anotherSnapshotBeginsAnew() {
        fill();
        SnapshotSource source = write();
        SnapshotSink first = receiving.beginInstall(source.meta());
        copy(source, first, 1_000);
        SnapshotMeta other =
                new SnapshotMeta(43, 3, Membership.EMPTY, source.meta().bytes(), 1);

        assertThat(receiving.beginInstall(other).received()).isZero();
        assertThatThrownBy(() -> first.write(ByteBuffer.allocate(1))).isInstanceOf(DamagedSnapshotException.class);
    }

    @Test
    void anyChangedByteIsNoticedBeforeAnythingIsReplaced() {
        fill();
        SnapshotSource source = write();
        byte[] whole = new byte[(int) source.meta().bytes()];
        source.read(0, ByteBuffer.wrap(whole));
        for (int position : new int[] {0, 9, 500, whole.length / 2, whole.length - 40, whole.length - 1}) {
            byte[] damaged = whole.clone();
            damaged[position] ^= 1;
            Snapshots target = new Snapshots(SnapshotLoading.BUFFERED, SCHEMA, runtime, receive, apply, this::load);
            SnapshotSink sink = target.beginInstall(source.meta());
            sink.write(ByteBuffer.wrap(damaged));

            assertThatThrownBy(() -> await(sink.seal()))
                    .as("byte %d", position)
                    .hasRootCauseInstanceOf(DamagedSnapshotException.class);
        }
        assertThat(rows(receiver, ROWS)).isEmpty();
    }

    @Test
    void moreBytesThanAnnouncedAreRefused() {
        fill();
        SnapshotSource source = write();
        SnapshotSink sink = receiving.beginInstall(source.meta());
        copy(source, sink, source.meta().bytes());

        assertThatThrownBy(() -> sink.write(ByteBuffer.allocate(1))).isInstanceOf(DamagedSnapshotException.class);
    }

    @Test
    void aSourceCanBeReadInAnyOrderAndStaysFrozen() {
        fill();
        SnapshotSource source = write();
        byte[] whole = new byte[(int) source.meta().bytes()];
        source.read(0, ByteBuffer.wrap(whole));
        sender.apply(new WriteBatch().delete(ROWS, Bytes.wrap(new byte[4])));

        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            int position = random.nextInt(whole.length + 1);
            ByteBuffer part = ByteBuffer.allocate(random.nextInt(400_000));
            int count = source.read(position, part);

            assertThat(count).isEqualTo(Math.min(part.capacity(), whole.length - position));
            assertThat(part.flip().equals(ByteBuffer.wrap(whole, position, count)))
                    .isTrue();
        }
    }

    @Test
    void theFirstPassYieldsItsLane() {
        fillWithLargeRows(2 * Snapshots.SLICE_BYTES);
        CompletableFuture<SnapshotSource> written =
                sending.write(sender.snapshot(), AT).toCompletableFuture();
        CompletableFuture<Boolean> doneByThen = new CompletableFuture<>();
        runtime.schedule(runtime.lane("send", 4), Duration.ZERO, () -> doneByThen.complete(written.isDone()));

        assertThat(await(written).meta().bytes()).isGreaterThan(2 * Snapshots.SLICE_BYTES);
        assertThat(doneByThen).isCompletedWithValue(false);
    }

    @Test
    void closingReleasesTheViewsOfOpenSources() {
        fill();
        SnapshotSource source = write();
        CompletionStage<SnapshotSource> unfinished = sending.write(sender.snapshot(), AT);

        sending.close();

        assertThatThrownBy(() -> source.read(0, ByteBuffer.allocate(1))).isInstanceOf(CancellationException.class);
        assertThatThrownBy(() -> await(unfinished)).isInstanceOf(CancellationException.class);
    }

    @Test
    void rowsAreLoadedWhileTheyArrive() throws Exception {
        fillWithLargeRows(4 * IncomingSnapshot.PIPE_BYTES);
        SnapshotSource source = write();
        AtomicLong loadedBytes = new AtomicLong();
        Snapshots pipelined = new Snapshots(
                new SnapshotLoading(true, () -> Long.MAX_VALUE),
                SCHEMA,
                new StoppedTime(runtime),
                receive,
                apply,
                rows -> {
                    while (rows.next()) {
                        loadedBytes.addAndGet(rows.value().length());
                    }
                    return () -> {};
                });
        SnapshotSink sink = pipelined.beginInstall(source.meta());

        copy(source, sink, source.meta().bytes() - 1_000);
        assertThat(loadedBytes.get()).isGreaterThan(2 * IncomingSnapshot.PIPE_BYTES);

        copy(source, sink, source.meta().bytes());
        sink.seal().toCompletableFuture().get();
        assertThat(loadedBytes.get()).isGreaterThanOrEqualTo(4 * IncomingSnapshot.PIPE_BYTES);
    }

    @Test
    void aFailedLoadDoesNotBlockTheWriterAndFailsTheSeal() {
        fillWithLargeRows(2 * IncomingSnapshot.PIPE_BYTES);
        SnapshotSource source = write();
        Snapshots pipelined = new Snapshots(
                new SnapshotLoading(true, () -> Long.MAX_VALUE),
                SCHEMA,
                new StoppedTime(runtime),
                receive,
                apply,
                rows -> {
                    throw new DamagedSnapshotException("unusable");
                });
        SnapshotSink sink = pipelined.beginInstall(source.meta());

        copy(source, sink, source.meta().bytes());

        assertThatThrownBy(() -> sink.seal().toCompletableFuture().get()).hasRootCauseMessage("unusable");
        assertThat(pipelined.beginInstall(source.meta()).received()).isZero();
    }

    @Test
    void aTransferThatStallsIsDiscarded() {
        fill();
        SnapshotSource source = write();
        copy(source, receiving.beginInstall(source.meta()), 1_000);

        simulation.runFor(IncomingSnapshot.IDLE_TIMEOUT.dividedBy(2));
        assertThat(receiving.beginInstall(source.meta()).received()).isEqualTo(1_000);
        simulation.runFor(IncomingSnapshot.IDLE_TIMEOUT);
        assertThat(receiving.beginInstall(source.meta()).received()).isZero();
    }

    /** Runs the loading lane's task on a thread of its own, and no other timer. */
    private record StoppedTime(NodeRuntime runtime) implements NodeRuntime {
        @Override
        public Optional<String> stuckLane() {
            return runtime.stuckLane();
        }

        @Override
        public Cancellable schedule(Lane lane, Duration delay, Runnable task) {
            if (lane.name().equals("snapshot-load")) {
                new Thread(task).start();
            }
            return () -> {};
        }

        @Override
        public Cancellable scheduleTick(Lane lane, Duration period, Runnable task) {
            return () -> {};
        }

        @Override
        public Clock clock() {
            return runtime.clock();
        }

        @Override
        public Lane lane(String name, int capacity) {
            return runtime.lane(name, capacity);
        }

        @Override
        public Lane lane(String name, int capacity, LaneKind kind) {
            return runtime.lane(name, capacity, kind);
        }

        @Override
        public MemoryBudget clientMemory() {
            return runtime.clientMemory();
        }

        @Override
        public int parallelism() {
            return 1;
        }

        @Override
        public RandomGenerator random(String purpose) {
            return runtime.random(purpose);
        }

        @Override
        public RandomGenerator secureRandom() {
            return runtime.secureRandom();
        }

        @Override
        public Metrics metrics() {
            return runtime.metrics();
        }

        @Override
        public Path directory() {
            return runtime.directory();
        }

        @Override
        public void halt(String reason, Throwable cause) {
            throw new AssertionError(reason, cause);
        }
    }

    private void fillWithLargeRows(long bytes) {
        for (int i = 0; i * 300_000L < bytes; i++) {
            Bytes key = Bytes.wrap(ByteBuffer.allocate(4).putInt(i).array());
            sender.apply(new WriteBatch().put(ROWS, key, Bytes.wrap(new byte[300_000])));
        }
    }

    @Test
    void whoIsClosedInTheMidstKeepsItsOldRows() {
        fill();
        receiver.apply(new WriteBatch().put(FACTS, Bytes.utf8("old"), Bytes.utf8("content")));
        SnapshotSource source = write();
        SnapshotSink sink = receiving.beginInstall(source.meta());
        copy(source, sink, source.meta().bytes());
        await(sink.seal());

        CompletionStage<Void> installed = sink.install();
        receiving.close();

        assertThatThrownBy(() -> await(installed)).hasRootCauseInstanceOf(CancellationException.class);
        assertThat(rows(receiver, FACTS)).containsExactly(Bytes.utf8("old") + "=" + Bytes.utf8("content"));
    }

    /** Slow work beside the lane of apply, and only the switch on it. */
    private LoadedRows load(SortedRows rows) {
        receive.requireCurrent();
        LoadedRows loaded = receiver.load(rows);
        return () -> {
            apply.requireCurrent();
            loaded.install();
        };
    }

    private void fill() {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < 5_000; i++) {
            byte[] key = ByteBuffer.allocate(4).putInt(i).array();
            batch.put(ROWS, Bytes.wrap(key), Bytes.wrap(new byte[i % 300]));
        }
        batch.put(FACTS, Bytes.utf8("fact"), Bytes.utf8("value"));
        sender.apply(batch);
    }

    private SnapshotSource write() {
        return await(sending.write(sender.snapshot(), AT));
    }

    private static void copy(SnapshotSource source, SnapshotSink sink, long end) {
        while (sink.received() < end) {
            ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(30_000, end - sink.received()));
            source.read(sink.received(), chunk);
            sink.write(chunk.flip());
        }
    }

    private <T> T await(CompletionStage<T> stage) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        simulation.runFor(Duration.ofMillis(100));
        assertThat(future).isDone();
        return future.join();
    }

    private static List<String> rows(StorageBackend backend, Keyspace keyspace) {
        List<String> rows = new ArrayList<>();
        try (RowCursor cursor = backend.scan(keyspace, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (cursor.next()) {
                rows.add(cursor.key() + "=" + cursor.value());
            }
        }
        return rows;
    }

    private StorageBackend storage(String name) {
        return new SimulatedStorageFactory(new SimulatedDisk(simulation.random(name)))
                .create(Config.defaults(List.of()), new FixedStorageContext(runtime, Path.of(name), KEYSPACES, 1024));
    }
}

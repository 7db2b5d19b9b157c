package io.kvorum.engine.timing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FixedStorageContext;
import io.kvorum.tck.FixedWalContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants delays in a storage and a log, in simulated time, and looks for them in the metrics. */
final class AttributionTest {
    private static final Keyspace ROWS = new Keyspace("rows", Keyspace.KeyShape.fixed(4), Keyspace.SizeClass.BULK);
    private static final int COUNT = 1_000;
    private static final int ROW_BYTES = 10;
    private static final Duration DELAY = Duration.ofMillis(2);
    private static final double DELAY_SECONDS = 0.002;

    private final Simulation simulation = new Simulation(1);
    private final SimulatedRuntime simulated = new SimulatedRuntime(simulation, "member", Path.of("member"));
    private final Sums sums = new Sums();
    private final NodeRuntime runtime = (NodeRuntime) Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {NodeRuntime.class},
            (proxy, method, arguments) ->
                    method.getName().equals("metrics") ? sums : method.invoke(simulated, arguments));

    private String slowMethod = "";
    private int slowEvery = 1;
    private int calls;

    @ParameterizedTest
    @CsvSource({"get, get, 1000", "apply, apply, 1000", "getAll, get_all, 1", "next, scan, 1001", "value, scan, 1000"})
    void aDelayIsAttributedToItsMethodOnly(String method, String label, int delays) {
        slowMethod = method;
        work(storage());

        assertThat(sums.seconds).containsOnlyKeys(label);
        assertThat(sums.seconds.get(label)).isCloseTo(delays * DELAY_SECONDS, withinPercentage(2));
    }

    @Test
    void aFlushLastsUntilItsStageCompletes() {
        slowMethod = "flush";
        StorageBackend storage = storage();
        storage.flush();
        simulation.runFor(Duration.ofSeconds(1));

        assertThat(sums.seconds).isEqualTo(Map.of("flush_call", DELAY_SECONDS, "flush", 0.012));
    }

    @Test
    void repeatedScansFindDelaysThatOnlyFewRowsHave() {
        StorageBackend storage = storage();
        work(storage);
        slowMethod = "next";
        slowEvery = 400;
        for (int i = 0; i < 50; i++) {
            calls = 0;
            scan(storage);
        }

        assertThat(sums.seconds.get("scan")).isCloseTo(50 * 2 * DELAY_SECONDS, withinPercentage(20));
    }

    @Test
    void callsRowsAndBytesAreExact() {
        work(storage());

        assertThat(sums.counts)
                .containsEntry("kvorum_storage_call_duration_seconds apply", (long) COUNT)
                .containsEntry("kvorum_storage_call_duration_seconds get", (long) COUNT)
                .containsEntry("kvorum_storage_call_duration_seconds scan", 1L)
                .containsEntry("kvorum_storage_rows_total get_all", 2L)
                .containsEntry("kvorum_storage_bytes_total get_all", 2L * ROW_BYTES);
        for (String method : List.of("apply", "get", "scan")) {
            assertThat(sums.counts)
                    .containsEntry("kvorum_storage_rows_total " + method, (long) COUNT)
                    .containsEntry("kvorum_storage_bytes_total " + method, (long) COUNT * ROW_BYTES);
        }
    }

    @Test
    void cursorsAndSnapshotsCountAsOpenUntilTheyAreFirstClosed() {
        StorageBackend storage = new TimedStorage(memory(), simulated);
        RowCursor cursor = storage.scan(ROWS, KeyRange.ALL, false, 1);
        StorageSnapshot snapshot = storage.snapshot();
        RowCursor inSnapshot = snapshot.scan(ROWS, KeyRange.ALL, false, 1);
        assertThat(simulated.metrics().gauge("etcd_mvcc_db_open_read_transactions"))
                .isEqualTo(2);

        for (int i = 0; i < 2; i++) {
            inSnapshot.close();
            snapshot.close();
            cursor.close();
        }

        assertThat(simulated.metrics().gauge("etcd_mvcc_db_open_read_transactions"))
                .isZero();
        assertThat(simulated.metrics().count("etcd_disk_backend_snapshot_duration_seconds"))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"append, append", "sync, sync", "read, read", "releaseBefore, release_before"})
    void aDelayInTheLogIsAttributedToItsMethodOnly(String method, String label) {
        slowMethod = method;
        WalFactory factory = new MemoryPlugin().walFactories().get(0);
        WriteAheadLog memory = factory.create(
                        Config.defaults(factory.configKeys()), new FixedWalContext(simulated, Path.of("wal"), 100))
                .open((lsn, type, payload) -> {});
        WriteAheadLog log = new TimedWalOpener(replay -> delayed(WriteAheadLog.class, memory), runtime)
                .open((lsn, type, payload) -> {});

        log.append((byte) 1, Bytes.utf8("head"), Bytes.utf8("payload"));
        log.sync();
        log.read(1, 10, 1_000, (lsn, type, payload) -> payload.position(payload.limit()));
        log.releaseBefore(1);

        assertThat(sums.seconds).isEqualTo(Map.of(label, DELAY_SECONDS));
        assertThat(sums.counts)
                .containsEntry("kvorum_wal_records_total append", 1L)
                .containsEntry("kvorum_wal_bytes_total append", 11L)
                .containsEntry("kvorum_wal_records_total read", 1L)
                .containsEntry("kvorum_wal_bytes_total read", 11L);
    }

    private void work(StorageBackend storage) {
        for (int i = 0; i < COUNT; i++) {
            storage.apply(new WriteBatch().put(ROWS, key(i), Bytes.utf8("value!")));
            storage.get(ROWS, key(i));
        }
        storage.getAll(ROWS, List.of(key(1), key(2), key(COUNT)), (key, value) -> {});
        scan(storage);
    }

    private void scan(StorageBackend storage) {
        try (RowCursor cursor = storage.scan(ROWS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (cursor.next()) {
                cursor.key();
                cursor.key();
                cursor.value();
                // The caller's own time.
                simulation.runFor(DELAY);
            }
        }
    }

    private static Bytes key(int number) {
        return Bytes.utf8("%04d".formatted(number));
    }

    private StorageBackend storage() {
        return new TimedStorage(delayed(StorageBackend.class, memory()), runtime);
    }

    private StorageBackend memory() {
        return new MemoryPlugin()
                .storageFactories()
                .get(0)
                .create(
                        Config.defaults(List.of()),
                        new FixedStorageContext(simulated, Path.of("storage"), List.of(ROWS), 100));
    }

    /** Delays {@link #slowMethod}, in cursors too. A flush completes 10 ms after it returns. */
    private <T> T delayed(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals(slowMethod) && ++calls % slowEvery == 0) {
                        simulation.runFor(DELAY);
                    }
                    if (method.getName().equals("flush")) {
                        CompletableFuture<Void> flushed = new CompletableFuture<>();
                        simulation.after(Duration.ofMillis(10), () -> flushed.complete(null));
                        return flushed;
                    }
                    Object result = method.invoke(target, arguments);
                    return result instanceof RowCursor cursor ? delayed(RowCursor.class, cursor) : result;
                }));
    }

    /** Keeps counts by name and method, and times other than 0 by method. */
    private static final class Sums implements Metrics {
        private final Map<String, Long> counts = new TreeMap<>();
        private final Map<String, Double> seconds = new TreeMap<>();

        @Override
        public Counter counter(String name, String help, String... labels) {
            return amount -> counts.merge(name + " " + labels[1], amount, Long::sum);
        }

        @Override
        public Histogram histogram(String name, String help, double[] buckets, String... labels) {
            return value -> {
                counter(name, help, labels).increment();
                if (value > 0) {
                    seconds.merge(labels[1], value, Double::sum);
                }
            };
        }

        @Override
        public void gauge(String name, String help, DoubleSupplier value, String... labels) {}

        @Override
        public String exposition() {
            return counts + " " + seconds;
        }
    }
}

package io.kvorum.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.watch.delivery.WatchLimits;
import io.kvorum.server.bootstrap.Settings;
import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.server.runtime.ClientMemory;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.state.heap.HeapFraction;
import io.kvorum.state.mvcc.row.RowCaches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's table has every fraction of the heap that the server or an included plug-in uses, and they fit together. */
final class HeapFractionsTest {
    /** Small enough that no default has reached its maximum. */
    private static final long HEAP_BYTES = 96L << 20;

    private static final String OFF_HEAP = "peer-transport-grpc-arriving-bytes-max";

    private static final Set<String> PLUGIN_BUFFERS = Set.of(
            "consensus-raft-pending-bytes-max",
            "storage-mapdb-page-cache-bytes",
            "storage-mapdb-uncommitted-bytes-max",
            "storage-mapdb-defragment-bytes-max");

    private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d+/\\d+) \\| ([^|]+) \\|");

    @Test
    void theManualListsExactlyTheFractionsOfTheCode() throws IOException {
        Map<String, String> inCode = new HashMap<>();
        for (HeapFraction fraction : HeapFraction.values()) {
            inCode.put(rowOf(fraction), fraction.text());
        }
        for (Part part : PluginRegistry.of(PluginLoader.load(getClass().getClassLoader(), Optional.empty()))
                .parts()) {
            for (ConfigKey<?> key : part.factory().configKeys()) {
                if (!key.defaultFor(HEAP_BYTES).equals(key.defaultFor(2 * HEAP_BYTES))
                        && !part.settingName(key).equals(OFF_HEAP)) {
                    inCode.put(
                            "`--" + part.settingName(key) + "`",
                            "1/"
                                    + HEAP_BYTES
                                            / (Long) key.defaultFor(HEAP_BYTES).orElseThrow());
                }
            }
        }

        assertThat(ROW.matcher(Files.readString(Path.of("../docs/limits.md")))
                        .results()
                        .collect(Collectors.toMap(row -> row.group(2), row -> row.group(1))))
                .isEqualTo(inCode);
    }

    @Test
    void theLimitForArrivingPeerMessagesFollowsTheMemoryBudget() {
        Configuration configuration = Settings.of("--memory-budget-bytes=64m");

        assertThat(configuration.effective())
                .filteredOn(setting -> setting.name().equals(OFF_HEAP))
                .extracting(setting -> setting.text())
                .containsExactly(Long.toString(4 << 20));
    }

    /** The heaps begin with that of the smallest container for production. */
    @ParameterizedTest
    @ValueSource(longs = {256, 384, 512, 1_024, 4_096, 32_768})
    void aFullStateAndFullBuffersLeaveRoomForClientsAndTheJvm(long mebibytes) {
        long heap = mebibytes << 20;
        long plugIns = Settings.of("--memory-budget-bytes=" + heap).effective().stream()
                .filter(setting -> PLUGIN_BUFFERS.contains(setting.name()))
                .mapToLong(setting -> Long.parseLong(setting.text()))
                .sum();
        WatchLimits watches = WatchLimits.of(1 << 20, Duration.ZERO).within(HeapFraction.CLIENTS.of(heap));
        long events = watches.memoryBytesMax() + watches.publishedBytesMax();
        long state = HeapFraction.STATE.of(heap);
        assertThat(plugIns).isPositive().isLessThanOrEqualTo(HeapFraction.PLUGIN_BUFFERS.of(heap));
        assertThat(events).isLessThanOrEqualTo(HeapFraction.WATCH_EVENTS.of(heap));

        assertThat(watches.watcherBytesMax()).isLessThanOrEqualTo(HeapFraction.WATCHERS.of(heap));
        RowCaches cache =
                new RowCaches(PartSettings.ROW_CACHE_BYTES.defaultFor(heap).orElseThrow());
        cache.fit(0);
        MemoryBudget clients = ClientMemory.budget(0, heap);
        clients.limitLargeAmounts(() -> 0);
        while (clients.tryTake(1 << 20)) {
            assertThat(clients.taken()).isLessThan(heap);
        }

        assertThat(HeapFraction.FIXED_BYTES + state + cache.capacity() + clients.taken())
                .isLessThanOrEqualTo(HeapFraction.unreserved(heap));
    }

    private static String rowOf(HeapFraction fraction) {
        return switch (fraction) {
            case STATE -> "`--state-memory-bytes`";
            case ROW_CACHE -> "`--row-cache-bytes`";
            case ROW_CACHE_WITH_MEMORY_STORAGE -> "`--row-cache-bytes` with `--storage=memory`";
            case STATE_AND_ROW_CACHE -> "the state and the row cache together";
            case STATE_AND_ROW_CACHE_WITH_MEMORY_STORAGE -> "the same with `--storage=memory`";
            case CLIENTS -> "`--client-memory-bytes`";
            case CONNECTIONS -> "client connections";
            case WATCHERS -> "watchers";
            case TOKENS -> "simple tokens";
            case EXPORT_HISTORY -> "`--export-history-bytes`";
            case COMPACTION -> "a running compaction";
            case APPLIED_AHEAD -> "rows applied ahead of a slow log";
            case SPACE_SCAN -> "one page of `kvorumctl du`";
            case V2_EVENTS -> "past v2 events";
            case WATCH_EVENTS -> "watch events";
            case PLUGIN_BUFFERS -> "the buffers of the consensus and the storage";
            case COLLECTOR -> "free space for the collector";
            case QUEUED_FOR_STORAGE -> "rows that wait for the storage";
        };
    }
}

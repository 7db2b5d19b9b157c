package io.kvorum.server.member;

import io.kvorum.server.config.Configuration;
import io.kvorum.server.config.setting.PartSettings;
import io.kvorum.state.heap.HeapFraction;

/** The heap that the state and the row cache share. */
final class HeapShare {
    /** About what a member keeps regardless of its heap and its data: class objects, JAR indexes and tables of a fixed size. */
    private static final long FIXED_BYTES = 20 << 20;

    private HeapShare() {}

    static long stateAndCacheBytes(Configuration configuration) {
        long heap = PartSettings.heapBytes(configuration.get(PartSettings.MEMORY_BUDGET_BYTES));
        long outsideBudget = Runtime.getRuntime().maxMemory() - heap;
        long share = configuration.get(PartSettings.STORAGE).equals("memory")
                ? HeapFraction.STATE_AND_ROW_CACHE_WITH_MEMORY_STORAGE.of(heap)
                : HeapFraction.STATE_AND_ROW_CACHE.of(heap);
        // An operator who raises a limit above its default has sized the rest accordingly.
        long raised = Math.max(
                        0,
                        Math.min(heap, configuration.get(PartSettings.STATE_MEMORY_BYTES))
                                - HeapFraction.STATE.of(heap))
                + Math.max(
                        0,
                        Math.min(heap, configuration.get(PartSettings.ROW_CACHE_BYTES))
                                - HeapFraction.ROW_CACHE.of(heap));
        return share + raised - Math.max(0, FIXED_BYTES - outsideBudget);
    }
}
